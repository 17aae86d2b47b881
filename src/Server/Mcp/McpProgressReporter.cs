using ModelContextProtocol;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;

namespace Jarvis.Server.Mcp;

/// <summary>
/// Sends progress notifications to a client that requested them, in order and never after the result.
/// </summary>
internal sealed class McpProgressReporter(RequestContext<CallToolRequestParams> request)
{
    private readonly Lock _lock = new();
    private Task _lastSend = Task.CompletedTask;
    private float _lastProgress;
    private bool _isComplete;

    /// <summary>
    /// Reports progress. MCP requires an increasing value, even if the fraction decreases or is unknown.
    /// </summary>
    public void Report(string message, double? fraction)
    {
        if (request.Params?.ProgressToken is not { } token)
        {
            return;
        }

        lock (_lock)
        {
            if (_isComplete)
            {
                return;
            }

            _lastProgress =
                fraction is { } value && (float)value > _lastProgress
                    ? (float)value
                    : MathF.BitIncrement(_lastProgress);
            _lastSend = SendAsync(
                _lastSend,
                token,
                new()
                {
                    Progress = _lastProgress,
                    Total = fraction is null ? null : 1,
                    Message = message,
                }
            );
        }
    }

    public Task CompleteAsync()
    {
        lock (_lock)
        {
            _isComplete = true;
            return _lastSend;
        }
    }

    private async Task SendAsync(Task previous, ProgressToken token, ProgressNotificationValue value)
    {
        await previous;
        try
        {
            await request.Server.NotifyProgressAsync(token, value);
        }
        catch (Exception e) when (e is IOException or InvalidOperationException or OperationCanceledException)
        {
            // The client has disconnected. The call itself continues.
        }
    }
}
