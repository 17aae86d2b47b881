using System.Net;
using System.Text.Json;
using Jarvis.Gate.Hosting;
using Jarvis.Platform.Auth;
using Jarvis.Safety;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Operations;

/// <summary>
/// Calls the handler of <c>/api/tools/execute</c> as the signed-in user, without a request. The gate decides as usual,
/// but a test that only checks plans and refusals never makes its server build the routes.
/// </summary>
internal static class DirectToolCalls
{
    /// <summary>Returns the plan of a dry run, or its refusal.</summary>
    public static Task<(HttpStatusCode Status, JsonElement Answer)> PreviewAsync(
        this ToolRig rig,
        string tool,
        object args
    ) =>
        rig.WithClockAsync(
            ExecuteAsync(
                rig,
                new
                {
                    tool,
                    args,
                    dryRun = true,
                }
            )
        );

    /// <summary>Sends a confirmed call that the gate is expected to refuse.</summary>
    public static Task<(HttpStatusCode Status, JsonElement Answer)> TryConfirmedAsync(
        this ToolRig rig,
        string tool,
        object args
    ) =>
        rig.WithClockAsync(
            ExecuteAsync(
                rig,
                new
                {
                    tool,
                    args,
                    confirmed = true,
                }
            )
        );

    private static async Task<(HttpStatusCode Status, JsonElement Answer)> ExecuteAsync(ToolRig rig, object body)
    {
        await using var scope = rig.Cluster.Server.Services.CreateAsyncScope();
        var services = scope.ServiceProvider;
        using var request = new MemoryStream(JsonSerializer.SerializeToUtf8Bytes(body));
        using var response = new MemoryStream();
        var context = new DefaultHttpContext { RequestServices = services };
        context.Request.Headers.Authorization = $"Bearer {rig.Cluster.Signed.Access}";
        context.Request.Body = request;
        context.Response.Body = response;
        var authentication = await context.AuthenticateAsync();
        Assert.True(authentication.Succeeded, authentication.Failure?.Message);
        context.User = authentication.Principal;
        using var ambientScope = AmbientScope.Enter(CurrentUser.From(context.User)?.Scope);

        var result = await ToolsApi.ExecuteAsync(
            context,
            services.GetRequiredService<SafetyKernel>(),
            services.GetRequiredService<ApiKeyCallerFactory>(),
            services.GetRequiredService<KeyTurns>(),
            ToolRig.Cancellation
        );
        await result.ExecuteAsync(context);
        await context.Response.CompleteAsync();
        return ((HttpStatusCode)context.Response.StatusCode, JsonElement.Parse(response.ToArray()));
    }
}
