using System.Security.Claims;
using Jarvis.Safety;

namespace Jarvis.Server.Assistant.Chat;

/// <summary>Maps chat users to callers of the safety gate.</summary>
/// <param name="Resolve">
/// Returns a model caller that acts for the signed-in user, or null if the principal is not a user.
/// </param>
/// <param name="ResolveByNameAsync">
/// Returns the caller for an account name with its current role, or null if the account was deleted.
/// </param>
internal sealed record ChatCallerResolver(
    Func<ClaimsPrincipal?, Caller.Model?> Resolve,
    Func<string, CancellationToken, ValueTask<Caller.Model?>> ResolveByNameAsync
);
