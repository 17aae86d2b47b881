using System.Net.WebSockets;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// Copies RFB between a browser and an authenticated VNC connection. The browser is offered the security type None, so
/// it never receives the VNC password. Text messages report the start and the end of the console.
/// </summary>
internal sealed class VncRelay(WebSocket browser, TimeProvider time, OutboundTransport transport) : IDisposable
{
    private const int InputBufferBytes = 16 * 1024;
    private const int OutputBufferBytes = 64 * 1024;
    private const byte NoAuthentication = 1;
    private const byte KeyEvent = 4;
    private const byte PointerEvent = 5;
    private const byte QemuKeyEvent = 255;

    [Limit("Time for the handshake of a graphical console")]
    private static readonly TimeSpan HandshakeTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(5);

    private readonly TaskCompletionSource<TerminalEvent.Disconnected> _ended = new(
        TaskCreationOptions.RunContinuationsAsynchronously
    );

    // Cancelling an operation aborts the WebSocket, so this is the last resort against a browser that does not respond.
    // Like other network timeouts, it runs in real time.
    private readonly TimeoutSource _abort = new(Timeout.InfiniteTimeSpan, transport.TimeoutClock);
    private readonly TimeoutSource _idle = new(Timeout.InfiniteTimeSpan, time);
    private Task _input = Task.CompletedTask;
    private Task _output = Task.CompletedTask;
    private long _inputBytes;
    private long _outputBytes;

    public long InputBytes => Interlocked.Read(ref _inputBytes);

    public long OutputBytes => Interlocked.Read(ref _outputBytes);

    /// <summary>Ends the console. Only the first reason counts.</summary>
    public void End(string code, string reason) => _ended.TrySetResult(new(code, reason));

    /// <summary>Relays until the console ends. Dispose the VNC connection before <see cref="CloseAsync"/>.</summary>
    public async Task<TerminalEvent.Disconnected> RunAsync(GuestScreen screen, string title, int idleMinutes)
    {
        var idleTimeout = TimeSpan.FromMinutes(idleMinutes);
        await using var onIdle = _idle.Token.Register(() =>
            End("TERMINAL_CLOSED", $"No keyboard or mouse input for {idleMinutes} minutes.")
        );
        _idle.Restart(idleTimeout);
        await GuardAsync(() => NegotiateAsync(title));
        if (!_ended.Task.IsCompleted)
        {
            _input = GuardAsync(() => CopyInputAsync(screen.Connection, idleTimeout));
            _output = GuardAsync(() => CopyOutputAsync(screen));
        }

        return await _ended.Task;
    }

    /// <summary>Sends the reason to the browser and closes the WebSocket.</summary>
    public async Task CloseAsync(TerminalEvent.Disconnected end)
    {
        _abort.Restart(CloseTimeout);
        await _output;
        await GuardAsync(async () =>
        {
            await SendStatusAsync(new("closed", Code: end.Code, Message: end.Reason));
            await browser.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, _abort.Token);
        });
        await _input;

        // Waits for the browser's close frame. Dropping the connection earlier could discard the reason.
        await GuardAsync(() => browser.CloseAsync(WebSocketCloseStatus.NormalClosure, null, _abort.Token));
    }

    public void Dispose()
    {
        _abort.Dispose();
        _idle.Dispose();
    }

    private async Task NegotiateAsync(string title)
    {
        if (_ended.Task.IsCompleted)
        {
            return;
        }

        _abort.Restart(HandshakeTimeout);
        await SendStatusAsync(new("ready", title));
        var version = "RFB 003.008\n"u8.ToArray();
        await SendAsync(version);
        try
        {
            await ExpectAsync(version);
            await SendAsync((byte[])[1, NoAuthentication]);
            await ExpectAsync([NoAuthentication]);
        }
        catch (OperationCanceledException) when (_abort.IsCancellationRequested)
        {
            throw new InvalidDataException("The browser did not complete the VNC handshake in time.");
        }

        // A SecurityResult of zero means success.
        await SendAsync(new byte[sizeof(uint)]);
        _abort.Restart(Timeout.InfiniteTimeSpan);
    }

    private async Task ExpectAsync(byte[] expected)
    {
        var bytes = new byte[expected.Length];
        var filled = 0;
        while (filled < bytes.Length)
        {
            var received = await browser.ReceiveAsync(bytes.AsMemory(filled), _abort.Token);
            if (received.MessageType is WebSocketMessageType.Close)
            {
                throw new WebSocketException(WebSocketError.ConnectionClosedPrematurely);
            }

            filled += received.Count;
        }

        if (!bytes.AsSpan().SequenceEqual(expected))
        {
            throw new InvalidDataException("The client must use RFB 3.8 with the security type None.");
        }
    }

    private async Task CopyInputAsync(ProxmoxVncConnection connection, TimeSpan idleTimeout)
    {
        var buffer = new byte[InputBufferBytes];
        while (
            await browser.ReceiveAsync(buffer.AsMemory(), _abort.Token)
                is { MessageType: not WebSocketMessageType.Close } received
        )
        {
            if (_ended.Task.IsCompleted || received.Count == 0)
            {
                continue;
            }

            // A blinking cursor keeps update requests flowing, so only the user's input counts as activity. noVNC sends
            // each event in its own message.
            if (buffer[0] is KeyEvent or PointerEvent or QemuKeyEvent)
            {
                _idle.Restart(idleTimeout);
            }

            Interlocked.Add(ref _inputBytes, received.Count);
            await connection.WriteAsync(buffer.AsMemory(0, received.Count), _abort.Token);
        }

        End("TERMINAL_CLOSED", "Closed by the user.");
    }

    private async Task CopyOutputAsync(GuestScreen screen)
    {
        var buffer = new byte[OutputBufferBytes];
        while (await screen.Connection.ReadAsync(buffer, _abort.Token) is var read and > 0 && !_ended.Task.IsCompleted)
        {
            Interlocked.Add(ref _outputBytes, read);
            await SendAsync(buffer.AsMemory(0, read));
        }

        if (!_ended.Task.IsCompleted)
        {
            _ended.TrySetResult(await screen.DescribeCloseAsync());
        }
    }

    /// <summary>Ends the console if the operation fails on either connection.</summary>
    private async Task GuardAsync(Func<Task> operation)
    {
        try
        {
            await operation();
        }
        catch (ProxmoxException e)
        {
            End("CONSOLE_LOST", $"Lost the connection to Proxmox: {e.Message}");
        }
        catch (InvalidDataException e)
        {
            End("CONSOLE_FAILED", e.Message);
        }
        catch (Exception e)
            when (e is WebSocketException or OperationCanceledException or IOException or ObjectDisposedException)
        {
            End("TERMINAL_CLOSED", "The browser disconnected.");
        }
    }

    private ValueTask SendAsync(ReadOnlyMemory<byte> bytes) =>
        browser.SendAsync(bytes, WebSocketMessageType.Binary, true, _abort.Token);

    private ValueTask SendStatusAsync(VncRelayStatus status) =>
        browser.SendAsync(
            JsonSerializer.SerializeToUtf8Bytes(status, VncRelayJson.Default.VncRelayStatus).AsMemory(),
            WebSocketMessageType.Text,
            true,
            _abort.Token
        );
}

/// <summary>A text message: <c>ready</c> with a title, or <c>closed</c> with a code and message.</summary>
internal sealed record VncRelayStatus(string Type, string? Title = null, string? Code = null, string? Message = null);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(VncRelayStatus))]
internal sealed partial class VncRelayJson : JsonSerializerContext;
