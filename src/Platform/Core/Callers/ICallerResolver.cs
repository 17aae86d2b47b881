using System.Security.Claims;
using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>Maps authenticated principals to callers of the safety gate.</summary>
internal interface ICallerResolver
{
    /// <summary>
    /// Returns the caller for a signed-in user's own actions. Null for API keys, wall displays and anonymous requests.
    /// </summary>
    Caller.Operator? ResolveOperator(ClaimsPrincipal? principal);

    /// <summary>
    /// Returns the caller for a model that acts for a signed-in user. Null for API keys, wall displays and anonymous
    /// requests.
    /// </summary>
    Caller.Model? ResolveModel(ClaimsPrincipal? principal);

    /// <summary>
    /// Returns the model caller for an account name with its current role, or null if the account was deleted.
    /// </summary>
    ValueTask<Caller.Model?> ResolveByNameAsync(string userName, CancellationToken cancellationToken);
}
