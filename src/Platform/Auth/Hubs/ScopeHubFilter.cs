using System.Reflection;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.SignalR;
using AccessScope = Jarvis.Safety.AccessScope;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Platform.Auth;

/// <summary>Runs hub code in the user's scope, and refuses users with a scope on undeclared methods.</summary>
internal sealed class ScopeHubFilter : IHubFilter
{
    public async Task OnConnectedAsync(HubLifetimeContext context, Func<HubLifetimeContext, Task> next)
    {
        using var ambientScope = AmbientScope.Enter(GetScope(context.Context));
        await next(context);
    }

    public async Task OnDisconnectedAsync(
        HubLifetimeContext context,
        Exception? exception,
        Func<HubLifetimeContext, Exception?, Task> next
    )
    {
        using var ambientScope = AmbientScope.Enter(GetScope(context.Context));
        await next(context, exception);
    }

    public async ValueTask<object?> InvokeMethodAsync(
        HubInvocationContext invocationContext,
        Func<HubInvocationContext, ValueTask<object?>> next
    )
    {
        var scope = GetScope(invocationContext.Context);
        if (
            scope is not null
            && invocationContext
                .HubMethod.GetCustomAttribute<AllowScopedAttribute>(inherit: false)
                ?.Access.Allows(scope)
                is not true
        )
        {
            throw new HubException("This is not available to an account with a limited scope.");
        }

        using var ambientScope = AmbientScope.Enter(scope);
        return await next(invocationContext);
    }

    private static AccessScope? GetScope(HubCallerContext context) =>
        CurrentUser.From(context.User) is { } user ? user.Scope : AccessScope.Nothing;
}
