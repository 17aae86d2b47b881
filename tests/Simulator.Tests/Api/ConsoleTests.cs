using System.Net.WebSockets;
using System.Text;
using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Hosting;

namespace Jarvis.Simulator.Tests.Api;

public sealed class ConsoleTests
{
    [Fact]
    public async Task A_shell_is_refused_when_terminals_are_disabled()
    {
        await using var rig = await Rig.StartAsync();
        var reply = await rig.PostAsync("/nodes/pve1/termproxy");
        Assert.Equal(500, reply.Status);
        Assert.Contains("--terminal", reply.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_shell_runs_commands_over_the_websocket()
    {
        await using var rig = await Rig.StartAsync(new SimulatorOptions { Terminal = true });
        var proxyInfo = (await rig.PostAsync("/nodes/pve1/termproxy")).Data;
        using var socket = await OpenAsync(
            rig,
            proxyInfo.GetProperty("port").ToString(),
            proxyInfo.GetProperty("ticket").GetString()!
        );
        await SendAsync(
            socket,
            $"{proxyInfo.GetProperty("user").GetString()}:{proxyInfo.GetProperty("ticket").GetString()}\n"
        );
        Assert.Equal("OK", (await ReadUntilAsync(socket, "OK"))[..2]);
        await SendAsync(socket, "1:80:24:");
        await SendAsync(socket, "2");
        const string Line = "echo $((40+2))-`id -un`\n";
        await SendAsync(socket, $"0:{Line.Length}:{Line}");
        var expected = Environment.IsPrivilegedProcess ? "42-nobody" : "42-";
        Assert.Contains(expected, await ReadUntilAsync(socket, expected), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_invalid_ticket_is_rejected()
    {
        await using var rig = await Rig.StartAsync(new SimulatorOptions { Terminal = true });
        var proxyInfo = (await rig.PostAsync("/nodes/pve1/termproxy")).Data;
        await Assert.ThrowsAsync<WebSocketException>(() =>
            OpenAsync(rig, proxyInfo.GetProperty("port").ToString(), "PVEVNC:00000000::x")
        );
    }

    [Fact]
    public async Task A_console_ticket_expires_after_forty_seconds()
    {
        await using var rig = await Rig.StartAsync();
        var proxyInfo = (await rig.PostAsync("/nodes/pve1/lxc/101/termproxy")).Data;
        var (port, ticket) = (proxyInfo.GetProperty("port").ToString(), proxyInfo.GetProperty("ticket").GetString()!);
        rig.AdvanceSeconds(41);
        var error = await Assert.ThrowsAsync<WebSocketException>(() => OpenAsync(rig, port, ticket, "pve1/lxc/101"));
        Assert.Contains("401", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_paused_guest_has_no_console_output_and_a_vnc_ticket_opens_no_terminal()
    {
        await using var rig = await Rig.StartAsync();
        using var socket = await OpenGuestConsoleAsync(rig, "termproxy");
        await ReadUntilAsync(socket, "root@ci:~# ");
        await SendAsync(socket, "0:4:pwd\r");
        await ReadUntilAsync(socket, "pwd: not found\r\nroot@ci:~# ");
        Assert.Equal(
            "",
            rig.Host.Cluster.Read(c =>
            {
                var guest = c.FindGuest(104)!;
                guest.Pause(c.Now);
                var output = new GuestTty(c, guest).HandleInput("tty\r"u8);
                guest.Resume(c.Now);
                return output;
            })
        );
        rig.AdvanceSeconds(30);
        await SendAsync(socket, "0:4:tty\r");
        await ReadUntilAsync(socket, "/dev/ttyS0\r\n");
        Assert.True(rig.Host.Cluster.Read(c => c.Tasks.All[^1].Running));

        using var vncSocket = await OpenGuestConsoleAsync(rig, "vncproxy");
        Assert.Equal("RFB 003.008\n", await ReadUntilAsync(vncSocket, "\n"));
        Assert.Equal(
            WebSocketMessageType.Close,
            (await vncSocket.ReceiveAsync(new byte[64].AsMemory(), Rig.TestCancellation)).MessageType
        );
    }

    [Fact]
    public async Task A_vnc_port_takes_one_connection_with_its_own_ticket_within_ten_seconds()
    {
        const string Guest = "pve3/qemu/104";
        await using var rig = await Rig.StartAsync();
        var first = (await rig.PostAsync($"/nodes/{Guest}/vncproxy")).Data;
        var second = (await rig.PostAsync($"/nodes/{Guest}/vncproxy")).Data;
        var (port, ticket) = (first.GetProperty("port").ToString(), first.GetProperty("ticket").GetString()!);
        var otherPort = second.GetProperty("port").ToString();
        Assert.StartsWith($"{first.GetProperty("password").GetString()}:PVEVNC:", ticket, StringComparison.Ordinal);

        await Assert.ThrowsAsync<WebSocketException>(() => OpenAsync(rig, otherPort, ticket, Guest));
        using var socket = await OpenAsync(rig, port, ticket, Guest);
        await Assert.ThrowsAsync<WebSocketException>(() => OpenAsync(rig, port, ticket, Guest));

        rig.AdvanceSeconds(11);
        await Assert.ThrowsAsync<WebSocketException>(() =>
            OpenAsync(rig, otherPort, second.GetProperty("ticket").GetString()!, Guest)
        );
        Assert.Equal((true, false), rig.Host.Cluster.Read(c => (c.Tasks.All[^2].Running, c.Tasks.All[^1].Running)));
    }

    [Fact]
    public async Task The_vnc_server_rejects_a_wrong_password()
    {
        await using var rig = await Rig.StartAsync();
        var proxyInfo = (await rig.PostAsync("/nodes/pve3/qemu/104/vncproxy")).Data;
        var (port, ticket) = (proxyInfo.GetProperty("port").ToString(), proxyInfo.GetProperty("ticket").GetString()!);
        using var socket = await OpenAsync(rig, port, ticket, "pve3/qemu/104");
        await SendAsync(socket, "RFB 003.008\n\u0002" + new string('x', 16));
        Assert.EndsWith("Authentication failed", await ReadUntilAsync(socket, "failed"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--vnc-server 127.0.0.1:5901", "must be used together")]
    [InlineData("--vnc-server 192.0.2.1:5901 --vnc-password 12345678", "must be a loopback address")]
    [InlineData("--vnc-server 127.0.0.1:5901 --vnc-password short", "must have 8 characters")]
    public void Invalid_vnc_flags_are_rejected_by_the_parser(string flags, string expected)
    {
        var error = Assert.Throws<ArgumentException>(() => SimulatorCommandLine.Parse(flags.Split(' ')));
        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
    }

    private static async Task<ClientWebSocket> OpenGuestConsoleAsync(Rig rig, string proxy)
    {
        var proxyInfo = (await rig.PostAsync($"/nodes/pve3/qemu/104/{proxy}")).Data;
        var ticket = proxyInfo.GetProperty("ticket").GetString()!;
        var socket = await OpenAsync(rig, proxyInfo.GetProperty("port").ToString(), ticket, "pve3/qemu/104");
        await SendAsync(socket, $"{proxyInfo.GetProperty("user").GetString()}:{ticket}\n");
        return socket;
    }

    private static async Task<ClientWebSocket> OpenAsync(
        Rig rig,
        string port,
        string ticket,
        string resourcePath = "pve1"
    )
    {
        var socket = new ClientWebSocket();
        socket.Options.RemoteCertificateValidationCallback = rig.ValidateCertificate;
        socket.Options.SetRequestHeader("Authorization", rig.Authorization);
        var address = rig.Address(
            $"/nodes/{resourcePath}/vncwebsocket?port={port}&vncticket={Uri.EscapeDataString(ticket)}"
        ).AbsoluteUri;
        await socket.ConnectAsync(new Uri("wss" + address[5..]), Rig.TestCancellation);
        return socket;
    }

    private static ValueTask SendAsync(ClientWebSocket socket, string text) =>
        socket.SendAsync(
            Encoding.UTF8.GetBytes(text).AsMemory(),
            WebSocketMessageType.Binary,
            true,
            Rig.TestCancellation
        );

    private static async Task<string> ReadUntilAsync(ClientWebSocket socket, string expected)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(Rig.TestCancellation);
        deadline.CancelAfter(TestTimeout.Hang);
        var text = "";
        var buffer = new byte[4096];
        while (!text.Contains(expected, StringComparison.Ordinal))
        {
            var received = await socket.ReceiveAsync(buffer.AsMemory(), deadline.Token);
            text += Encoding.UTF8.GetString(buffer, 0, received.Count);
        }

        return text;
    }
}
