using System.Buffers;
using System.Diagnostics;
using System.Globalization;
using System.Net.WebSockets;
using System.Text;
using Jarvis.Simulator.Api;

namespace Jarvis.Simulator.Hosting;

/// <summary>
/// The console WebSocket. After termproxy, the client authenticates with its ticket, then sends input, resize and ping
/// frames. After vncproxy, the socket carries RFB.
/// </summary>
internal sealed partial class ConsoleSocket(ILogger<ConsoleSocket> log)
{
    private const int FrameBufferSize = 16 * 1024;
    private static readonly TimeSpan AuthTimeout = TimeSpan.FromSeconds(10);

    public async Task ServeAsync(HttpContext http, ApiCall call)
    {
        var path = ConsolePath(call);
        var ticket = call.GetRequired("vncticket");
        if (!call.Context.Tickets.VerifyConsole(ticket, call.User, path))
        {
            await RefuseAsync(http, call, new PveException(401, "permission denied - invalid PVEVNC ticket"));
            return;
        }

        var reservation = call.Context.Consoles.Claim(call.GetInt("port") ?? 0, path, ticket);
        if (reservation is null || HasVncProxyEnded(call, reservation))
        {
            await RefuseAsync(http, call, new PveException(500, "Connection refused"));
            return;
        }

        using var socket = await http.WebSockets.AcceptWebSocketAsync(
            http.WebSockets.WebSocketRequestedProtocols.FirstOrDefault()
        );
        var buffer = ArrayPool<byte>.Shared.Rent(FrameBufferSize);
        try
        {
            if (reservation.VncPassword is not null)
            {
                await new VncSocket(socket, call, reservation).ServeAsync(http.RequestAborted);
                return;
            }

            using var timeout = new CancellationTokenSource(AuthTimeout, TimeProvider.System);
            using var deadline = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted, timeout.Token);
            var first = await socket.ReceiveAsync(buffer.AsMemory(), deadline.Token);
            var line = Encoding.UTF8.GetString(buffer, 0, first.Count).TrimEnd('\n');
            if (line != $"{reservation.User}:{reservation.Ticket}")
            {
                await socket.CloseAsync(WebSocketCloseStatus.PolicyViolation, "authentication failure", deadline.Token);
                return;
            }

            if (
                reservation.User.Contains('!', StringComparison.Ordinal)
                && call.Cluster.Read(c => c.Faults.ConsolesRejectTokens(call.Node))
            )
            {
                // The real proxy closes the connection without a message when the program behind it exits.
                http.Abort();
                return;
            }

            await socket.SendAsync("OK"u8.ToArray(), WebSocketMessageType.Binary, true, http.RequestAborted);
            await (
                call.Path.ContainsKey("vmid")
                    ? new TtySocket(socket, call.Cluster, call.VmId).ServeAsync(buffer, http.RequestAborted)
                    : ServeShellAsync(socket, buffer, http.RequestAborted)
            );
        }
        catch (Exception e) when (e is OperationCanceledException or WebSocketException or IOException)
        {
            LogEnded(e.Message);
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
            call.Cluster.Read(_ =>
            {
                if (reservation.Worker.Running)
                {
                    reservation.Worker.Complete();
                }

                return true;
            });
        }
    }

    private static bool HasVncProxyEnded(ApiCall call, ConsolePorts.Reservation reservation) =>
        reservation.VncPassword is not null && !call.Cluster.Read(_ => reservation.Worker.Running);

    private static async Task RefuseAsync(HttpContext http, ApiCall call, PveException error) =>
        await PveResponse.From(error, false).SendAsync(http, call.Cluster.Now, true);

    private static async Task ServeShellAsync(WebSocket socket, byte[] buffer, CancellationToken cancellationToken)
    {
        using var shell = StartShell();
        try
        {
            using var sessionEnded = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            var output = ForwardOutputAsync(shell, socket, sessionEnded.Token);
            var input = ForwardInputAsync(shell, socket, buffer, sessionEnded.Token);
            await Task.WhenAny(output, input);
            await sessionEnded.CancelAsync();
            Kill(shell);
            await Task.WhenAll(output, input);
        }
        finally
        {
            Kill(shell);
        }
    }

    internal static string ConsolePath(ApiCall call) =>
        call.Path.ContainsKey("vmid") ? string.Create(null, $"/vms/{call.VmId}") : $"/nodes/{call.Node}";

    /// <summary>
    /// Starts a shell on a pseudo-terminal. If this process is root, the shell runs as the user "nobody".
    /// </summary>
    private static Process StartShell()
    {
        var shell = Environment.IsPrivilegedProcess
            ? "exec setpriv --reuid=nobody --regid=nogroup --clear-groups --no-new-privs /bin/sh -i"
            : "exec /bin/sh -i";
        var start = new ProcessStartInfo("script", ["-q", "-e", "-c", shell, "/dev/null"])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = "/",
        };
        start.Environment.Clear();
        start.Environment["PATH"] = "/usr/bin:/bin";
        start.Environment["TERM"] = "xterm";
        start.Environment["SHELL"] = "/bin/sh";
        return Process.Start(start) ?? throw new PveException(500, "unable to start a shell");
    }

    private static void Kill(Process? shell)
    {
        if (shell is { HasExited: false })
        {
            shell.Kill(entireProcessTree: true);
        }
    }

    private static async Task ForwardOutputAsync(Process shell, WebSocket socket, CancellationToken cancellationToken)
    {
        var buffer = new byte[FrameBufferSize];
        for (int read; (read = await shell.StandardOutput.BaseStream.ReadAsync(buffer, cancellationToken)) > 0; )
        {
            await socket.SendAsync(buffer.AsMemory(0, read), WebSocketMessageType.Binary, true, cancellationToken);
        }
    }

    private static async Task ForwardInputAsync(
        Process shell,
        WebSocket socket,
        byte[] buffer,
        CancellationToken cancellationToken
    )
    {
        while (
            await socket.ReceiveAsync(buffer.AsMemory(0, FrameBufferSize), cancellationToken)
                is { MessageType: not WebSocketMessageType.Close } received
        )
        {
            var frame = buffer.AsMemory(0, received.Count);
            if (ParseInput(frame) is { Length: > 0 } input)
            {
                await shell.StandardInput.BaseStream.WriteAsync(input, cancellationToken);
                await shell.StandardInput.BaseStream.FlushAsync(cancellationToken);
            }
        }
    }

    // "0:<length>:<data>" is input; resize and ping have no effect on a shell without a window.
    internal static ReadOnlyMemory<byte> ParseInput(ReadOnlyMemory<byte> frame)
    {
        var span = frame.Span;
        if (span.Length < 4 || span[0] != '0' || span[1] != ':')
        {
            return default;
        }

        var end = span[2..].IndexOf((byte)':');
        return
            end > 0
            && int.TryParse(span.Slice(2, end), NumberStyles.None, CultureInfo.InvariantCulture, out var length)
            && length <= span.Length - 3 - end
            ? frame.Slice(3 + end, length)
            : default;
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "console closed: {Reason}")]
    private partial void LogEnded(string reason);
}
