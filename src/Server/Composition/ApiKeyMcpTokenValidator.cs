using Jarvis.Safety;
using Jarvis.Server.Gate;
using Jarvis.Server.Mcp;

namespace Jarvis.Server.Composition;

/// <summary>Accepts API keys as MCP tokens.</summary>
internal sealed class ApiKeyMcpTokenValidator(ApiKeyCallerFactory callerFactory) : IMcpTokenValidator
{
    public ValueTask<Caller.McpClient?> ResolveClientAsync(string token, CancellationToken cancellationToken) =>
        callerFactory.CreateMcpCallerAsync(token, cancellationToken);
}
