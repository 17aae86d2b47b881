using System.Net.WebSockets;
using System.Text;

namespace Jarvis.Simulator.Tests.Api;

public sealed class ConsoleTests
{
    [Fact]
    public async Task A_shell_is_refused_where_it_is_switched_off()
    {
        await using var rig = await Rig.StartAsync();
        var reply = await rig.PostAsync("/nodes/pve1/termproxy");
        Assert.Equal(500, reply.Status);
        Assert.Contains("--terminal", reply.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_shell_answers_over_the_websocket()
    {
        await using var rig = await Rig.StartAsync(new SimulatorOptions { Terminal = true });
        var made = (await rig.PostAsync("/nodes/pve1/termproxy")).Data;
        using var socket = await OpenAsync(
            rig,
            made.GetProperty("port").ToString(),
            made.GetProperty("ticket").GetString()!
        );
        await SendAsync(socket, $"{made.GetProperty("user").GetString()}:{made.GetProperty("ticket").GetString()}\n");
        Assert.Equal("OK", (await ReadUntilAsync(socket, "OK"))[..2]);
        await SendAsync(socket, "1:80:24:");
        await SendAsync(socket, "2");
        const string Line = "echo $((40+2))-`id -un`\n";
        await SendAsync(socket, $"0:{Line.Length}:{Line}");
        var wanted = Environment.IsPrivilegedProcess ? "42-nobody" : "42-";
        Assert.Contains(wanted, await ReadUntilAsync(socket, wanted), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_wrong_ticket_opens_nothing()
    {
        await using var rig = await Rig.StartAsync(new SimulatorOptions { Terminal = true });
        var made = (await rig.PostAsync("/nodes/pve1/termproxy")).Data;
        await Assert.ThrowsAsync<WebSocketException>(() =>
            OpenAsync(rig, made.GetProperty("port").ToString(), "PVEVNC:00000000::x")
        );
    }

    [Fact]
    public async Task A_console_ticket_ends_after_forty_seconds()
    {
        await using var rig = await Rig.StartAsync();
        var made = (await rig.PostAsync("/nodes/pve1/lxc/101/termproxy")).Data;
        var (port, ticket) = (made.GetProperty("port").ToString(), made.GetProperty("ticket").GetString()!);
        rig.Pass(41);
        var refused = await Assert.ThrowsAsync<WebSocketException>(() => OpenAsync(rig, port, ticket, "pve1/lxc/101"));
        Assert.Contains("401", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_guest_that_is_paused_says_nothing_on_its_console_and_a_screen_s_ticket_opens_none()
    {
        await using var rig = await Rig.StartAsync();
        using var socket = await GuestAsync(rig, "termproxy");
        await ReadUntilAsync(socket, "root@ci:~# ");
        await SendAsync(socket, "0:4:pwd\r");
        await ReadUntilAsync(socket, "pwd: not found\r\nroot@ci:~# ");
        Assert.Equal(
            "",
            rig.Host.Cluster.Read(c =>
            {
                var guest = c.FindGuest(104)!;
                guest.Pause(c.Now);
                var said = new GuestTty(c, guest).Type("tty\r"u8);
                guest.Resume(c.Now);
                return said;
            })
        );
        rig.Pass(30);
        await SendAsync(socket, "0:4:tty\r");
        await ReadUntilAsync(socket, "/dev/ttyS0\r\n");
        Assert.True(rig.Host.Cluster.Read(c => c.Tasks[^1].Running));

        using var screen = await GuestAsync(rig, "vncproxy");
        Assert.Equal(
            WebSocketMessageType.Close,
            (await screen.ReceiveAsync(new byte[64].AsMemory(), Rig.Cancel)).MessageType
        );
    }

    private static async Task<ClientWebSocket> GuestAsync(Rig rig, string proxy)
    {
        var made = (await rig.PostAsync($"/nodes/pve3/qemu/104/{proxy}")).Data;
        var ticket = made.GetProperty("ticket").GetString()!;
        var socket = await OpenAsync(rig, made.GetProperty("port").ToString(), ticket, "pve3/qemu/104");
        await SendAsync(socket, $"{made.GetProperty("user").GetString()}:{ticket}\n");
        return socket;
    }

    private static async Task<ClientWebSocket> OpenAsync(Rig rig, string port, string ticket, string of = "pve1")
    {
        var socket = new ClientWebSocket();
        socket.Options.RemoteCertificateValidationCallback = rig.Trusts;
        socket.Options.SetRequestHeader("Authorization", rig.Authorization);
        var address = rig.Address(
            $"/nodes/{of}/vncwebsocket?port={port}&vncticket={Uri.EscapeDataString(ticket)}"
        ).AbsoluteUri;
        await socket.ConnectAsync(new Uri("wss" + address[5..]), Rig.Cancel);
        return socket;
    }

    private static ValueTask SendAsync(ClientWebSocket socket, string text) =>
        socket.SendAsync(Encoding.UTF8.GetBytes(text).AsMemory(), WebSocketMessageType.Binary, true, Rig.Cancel);

    private static async Task<string> ReadUntilAsync(ClientWebSocket socket, string wanted)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(Rig.Cancel);
        deadline.CancelAfter(TestTimeout.Hang);
        var text = "";
        var buffer = new byte[4096];
        while (!text.Contains(wanted, StringComparison.Ordinal))
        {
            var got = await socket.ReceiveAsync(buffer.AsMemory(), deadline.Token);
            text += Encoding.UTF8.GetString(buffer, 0, got.Count);
        }

        return text;
    }
}
