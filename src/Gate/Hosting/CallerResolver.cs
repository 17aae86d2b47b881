using System.Security.Claims;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Resolves callers from the principals of signed-in sessions.</summary>
internal sealed class CallerResolver(CallerFactory callerFactory, SafetyKernel kernel) : ICallerResolver
{
    public Caller.Operator? ResolveOperator(ClaimsPrincipal? principal) =>
        FindUser(principal) is { } user ? CallerFactory.CreateOperator(user, kernel) : null;

    public Caller.Model? ResolveModel(ClaimsPrincipal? principal) =>
        FindUser(principal) is { } user ? CallerFactory.CreateModelCaller(user) : null;

    public ValueTask<Caller.Model?> ResolveByNameAsync(string userName, CancellationToken cancellationToken) =>
        callerFactory.CreateModelCallerAsync(userName, cancellationToken);

    private static CurrentUser? FindUser(ClaimsPrincipal? principal) =>
        CurrentUser.From(principal) is { Wall: false } user ? user : null;
}
