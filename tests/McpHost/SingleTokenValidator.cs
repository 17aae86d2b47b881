using Jarvis.Safety;
using Jarvis.Server.Mcp;

namespace Jarvis.McpHost;

/// <summary>Accepts one fixed token.</summary>
internal sealed class SingleTokenValidator(string validToken, Caller.McpClient? client) : IMcpTokenValidator
{
    public ValueTask<Caller.McpClient?> ResolveClientAsync(string token, CancellationToken cancellationToken) =>
        ValueTask.FromResult(token == validToken ? client : null);
}
