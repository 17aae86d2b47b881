using Jarvis.Safety;

namespace Jarvis.Server.Mcp;

/// <summary>Validates bearer tokens. <c>/mcp</c> is mapped only if this service is registered.</summary>
internal interface IMcpTokenValidator
{
    /// <summary>Returns the client that a token was issued to, or null if the token is not valid.</summary>
    ValueTask<Caller.McpClient?> ResolveClientAsync(string token, CancellationToken cancellationToken);
}
