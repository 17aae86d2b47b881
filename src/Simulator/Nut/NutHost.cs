using System.Net;
using System.Net.Sockets;
using System.Text;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Nut;

/// <summary>A simulated NUT server (<c>upsd</c>) on 127.0.0.1 that serves the cluster's UPS. It accepts no changes.</summary>
public sealed class NutHost : IAsyncDisposable
{
    public const string UpsName = "ups";

    private readonly VirtualCluster cluster;
    private readonly TcpListener listener;
    private readonly CancellationTokenSource stopping = new();
    private readonly Task accepting;

    internal NutHost(VirtualCluster cluster, int port)
    {
        this.cluster = cluster;
        listener = new(IPAddress.Loopback, port);
        listener.Start();
        Port = ((IPEndPoint)listener.LocalEndpoint).Port;
        accepting = AcceptAsync();
    }

    public int Port { get; }

    public async ValueTask DisposeAsync()
    {
        if (stopping.IsCancellationRequested)
        {
            return;
        }

        await stopping.CancelAsync();
        await accepting;
        listener.Dispose();
        stopping.Dispose();
    }

    private static string Quote(string value) =>
        $"\"{value.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";

    private async Task AcceptAsync()
    {
        List<Task> clients = [];
        try
        {
            while (!stopping.IsCancellationRequested)
            {
                var client = await listener.AcceptTcpClientAsync(stopping.Token);
                clients.RemoveAll(task => task.IsCompleted);
                clients.Add(ServeAsync(client));
            }
        }
        catch (OperationCanceledException)
        {
            // The server is stopping.
        }

        await Task.WhenAll(clients);
    }

    private async Task ServeAsync(TcpClient accepted)
    {
        using var client = accepted;
        try
        {
            var stream = client.GetStream();
            using var reader = new StreamReader(stream, Encoding.ASCII);
            while (await reader.ReadLineAsync(stopping.Token) is { } line)
            {
                var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
                var (failure, variables) = cluster.Read(c => (c.Ups.Failure, c.Ups.GetVariables()));
                if (failure is "closed")
                {
                    return;
                }

                if (failure is not "silent")
                {
                    var response = string.Join('\n', Respond(words, failure, variables)) + "\n";
                    await stream.WriteAsync(Encoding.UTF8.GetBytes(response), stopping.Token);
                }

                if (words is ["LOGOUT"])
                {
                    return;
                }
            }
        }
        catch (Exception e) when (e is IOException or InvalidOperationException or OperationCanceledException)
        {
            // The client has disconnected, or the server is stopping.
        }
    }

    private static string[] Respond(string[] words, string? failure, SortedDictionary<string, string> variables) =>
        words switch
        {
            ["VER"] => ["Network UPS Tools upsd 2.8.0 (simulated)"],
            ["NETVER" or "PROTVER"] => ["1.3"],
            ["LOGOUT"] => ["OK Goodbye"],
            ["STARTTLS"] => ["ERR FEATURE-NOT-CONFIGURED"],
            ["LIST", "UPS"] => ["BEGIN LIST UPS", $"UPS {UpsName} \"Simulated UPS\"", "END LIST UPS"],
            ["LIST" or "GET", "VAR", not UpsName, ..] => ["ERR UNKNOWN-UPS"],
            ["LIST" or "GET", "VAR", _, ..] when failure is "driver" => ["ERR DRIVER-NOT-CONNECTED"],
            ["LIST" or "GET", "VAR", _, ..] when failure is "stale" => ["ERR DATA-STALE"],
            ["LIST", "VAR", _] =>
            [
                $"BEGIN LIST VAR {UpsName}",
                .. variables.Select(variable => $"VAR {UpsName} {variable.Key} {Quote(variable.Value)}"),
                $"END LIST VAR {UpsName}",
            ],
            ["GET", "VAR", _, var name] when variables.TryGetValue(name, out var value) =>
            [
                $"VAR {UpsName} {name} {Quote(value)}",
            ],
            ["GET", "VAR", _, _] => ["ERR VAR-NOT-SUPPORTED"],
            ["LIST" or "GET", ..] => ["ERR INVALID-ARGUMENT"],
            ["LOGIN" or "SET" or "INSTCMD" or "FSD" or "PRIMARY" or "MASTER", ..] => ["ERR USERNAME-REQUIRED"],
            _ => ["ERR UNKNOWN-COMMAND"],
        };
}
