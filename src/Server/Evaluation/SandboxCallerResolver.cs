using System.Security.Claims;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Evaluation;

/// <summary>An evaluation has no sessions. Every model call runs as its one user, with a limited set of tools.</summary>
internal sealed class SandboxCallerResolver(Func<Caller.Model> createCaller) : ICallerResolver
{
    public Caller.Operator? ResolveOperator(ClaimsPrincipal? principal) => null;

    public Caller.Model? ResolveModel(ClaimsPrincipal? principal) => null;

    public ValueTask<Caller.Model?> ResolveByNameAsync(string userName, CancellationToken cancellationToken) =>
        new(createCaller());
}
