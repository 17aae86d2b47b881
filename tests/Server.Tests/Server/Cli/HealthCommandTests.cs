using System.Net;
using System.Net.Sockets;

namespace Jarvis.Server.Tests.Server.Cli;

[WithWorkers(WorkerGroups.All)]
public sealed class HealthCommandTests
{
    [Fact]
    public async Task A_ready_server_with_its_own_certificate_gives_exit_code_0()
    {
        await using var server = await TestServer.StartAsync([("Server:Address", "0.0.0.0")]);

        var run = await CliRun.ExecuteAsync("health", "--Server:Address=0.0.0.0", $"--port={server.Address.Port}");

        Assert.True(run.Code == 0, run.Error);
        Assert.Equal($"Jarvis is ready on 0.0.0.0:{server.Address.Port}.\n", run.Output);
    }

    [Fact]
    public async Task A_server_that_is_not_ready_gives_exit_code_1_and_the_status()
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();

        var running = CliRun.ExecuteAsync("health", $"--port={((IPEndPoint)listener.LocalEndpoint).Port}");
        using var connection = await listener.AcceptTcpClientAsync(cancellationToken);
        using var reader = new StreamReader(connection.GetStream());
        Assert.Equal("GET /api/health/ready HTTP/1.1", await reader.ReadLineAsync(cancellationToken));
        await connection
            .GetStream()
            .WriteAsync("HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\n\r\n"u8.ToArray(), cancellationToken);
        var run = await running;

        Assert.Equal(1, run.Code);
        Assert.Contains("returned HTTP 503", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_closed_port_gives_exit_code_1_and_the_address()
    {
        // Bound but not listening, so that no other test can take the port.
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var port = ((IPEndPoint)socket.LocalEndPoint!).Port;

        var run = await CliRun.ExecuteAsync("health", $"--port={port}");

        Assert.Equal(1, run.Code);
        Assert.Contains($"127.0.0.1:{port} is not ready: Connection refused", run.Error, StringComparison.Ordinal);
    }
}
