using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Maintenance.Power;

/// <summary>The <c>/api/ups</c> endpoints.</summary>
internal static class UpsApi
{
    private const int MaxBodyBytes = 32 * 1024;
    private const int MaxHistoryPoints = 360;

    /// <summary>A connection decides when a power plan runs, and an API key may be in the hands of a model.</summary>
    private static readonly ApiError SignInRequired = ApiError.Forbidden(
        "UPS_ADMIN",
        "Only a signed-in administrator can test or change the connection to a UPS."
    );

    public static void MapUpsApi(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/ups")
            .WithTags("UPS")
            .AddEndpointFilter(AlertsApi.HandleStoreErrorsAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes))
            .ProducesProblem(503);
        api.MapGet("", ListAsync).RequireAuthorization("viewer").WithSummary("Lists the UPSes with their status.");
        api.MapGet("/{key}/history", GetHistoryAsync)
            .RequireAuthorization("viewer")
            .ProducesProblem(404)
            .WithSummary("Returns the charge, runtime, load, power and power cuts of a UPS in the last hours.");
        api.MapGet("/settings", ListConnections)
            .RequireAuthorization("admin")
            .WithSummary("Lists the connections to NUT servers.");
        api.MapPost("/test", TestAsync)
            .RequireAuthorization("admin")
            .ProducesProblem(422)
            .WithSummary("Lists the UPSes of a NUT server and reads one, without saving anything.");
        api.MapPost("", AddAsync)
            .RequireAuthorization("admin")
            .ProducesProblem(409)
            .ProducesProblem(422)
            .WithSummary("Tests the connection, then adds the UPS and starts monitoring it.");
        api.MapPut("/{key}", ChangeAsync)
            .RequireAuthorization("admin")
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(422)
            .WithSummary("Replaces the settings of a UPS. A new address is tested first.");
        api.MapDelete("/{key}", RemoveAsync)
            .RequireAuthorization("admin")
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary("Removes a UPS from Jarvis and deletes its history.");
        api.MapPut("/demo/power", SetDemoPowerAsync)
            .RequireAuthorization("operator")
            .ProducesProblem(404)
            .WithSummary("Cuts or restores the mains power of the demo's simulated UPS.");
    }

    private static async Task<Ok<UpsList>> ListAsync(IUpsStatusSource source, CancellationToken cancellationToken)
    {
        await source.LoadAsync(cancellationToken);
        return TypedResults.Ok(new UpsList(source.All));
    }

    private static async Task<Results<Ok<UpsHistory>, ProblemHttpResult>> GetHistoryAsync(
        string key,
        [Range(1, UpsHistoryService.MaxHours)] int? hours,
        IUpsStatusSource source,
        UpsHistoryService history,
        CancellationToken cancellationToken
    )
    {
        await source.LoadAsync(cancellationToken);
        if (source.Find(key) is not { } ups)
        {
            return UpsEditor.Unknown(key).ToProblem();
        }

        try
        {
            return TypedResults.Ok(await history.ReadAsync(ups, hours ?? 24, MaxHistoryPoints, cancellationToken));
        }
        catch (HistoryUnavailableException e)
        {
            return ApiError.Unavailable("HISTORY_UNAVAILABLE", $"Cannot read the history: {e.Message}").ToProblem();
        }
    }

    private static Ok<UpsConnectionList> ListConnections(ConnectionStore<UpsConnection> store)
    {
        var connections = store
            .List()
            .Select(connection => connection.Settings with { Version = connection.Version })
            .OrderBy(connection => connection.Name, StringComparer.OrdinalIgnoreCase);
        return TypedResults.Ok(new UpsConnectionList([.. connections]));
    }

    private static async Task<Results<Ok<UpsTestResult>, ProblemHttpResult>> TestAsync(
        UpsTestRequest request,
        UpsConnectionTester tester,
        ClaimsPrincipal user,
        ICallerResolver callers,
        CancellationToken cancellationToken
    )
    {
        if (callers.ResolveOperator(user) is null)
        {
            return SignInRequired.ToProblem();
        }

        var tested = await tester.TestAsync(request, cancellationToken);
        return tested.Value is { } result ? TypedResults.Ok(result) : tested.Error!.ToProblem();
    }

    private static async Task<Results<Created<UpsStatus>, ProblemHttpResult>> AddAsync(
        UpsRequest request,
        UpsEditor editor,
        UpsRegistry registry,
        UpsMonitor monitor,
        ClaimsPrincipal user,
        ICallerResolver callers,
        CancellationToken cancellationToken
    )
    {
        if (callers.ResolveOperator(user) is not { } caller)
        {
            return SignInRequired.ToProblem();
        }

        var saved = await editor.SaveAsync(null, request, null, caller.User, cancellationToken);
        var status = await PollAsync(saved, registry, monitor, cancellationToken);
        return status.Failed ? status.Error.ToProblem() : TypedResults.Created("/api/ups", status.Value);
    }

    private static async Task<Results<Ok<UpsStatus>, ProblemHttpResult>> ChangeAsync(
        string key,
        UpsRequest request,
        VersionHeaders versions,
        UpsEditor editor,
        UpsRegistry registry,
        UpsMonitor monitor,
        ClaimsPrincipal user,
        ICallerResolver callers,
        CancellationToken cancellationToken
    )
    {
        if (callers.ResolveOperator(user) is not { } caller)
        {
            return SignInRequired.ToProblem();
        }

        var saved = await editor.SaveAsync(key, request, versions.IfMatch, caller.User, cancellationToken);
        if (!saved.Failed)
        {
            versions.SendETag(saved.Value.Version);
        }

        return (await PollAsync(saved, registry, monitor, cancellationToken)).ToHttpResult();
    }

    /// <summary>Returns the first status of a saved connection.</summary>
    private static async Task<Result<UpsStatus, ApiError>> PollAsync(
        Result<Connection<UpsConnection>, ApiError> saved,
        UpsRegistry registry,
        UpsMonitor monitor,
        CancellationToken cancellationToken
    )
    {
        if (saved.Failed)
        {
            return saved.Error;
        }

        await monitor.PollAsync(cancellationToken);
        var key = saved.Value.Settings.Key;
        return registry.Find(key) is { } status ? status : UpsEditor.Unknown(key);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RemoveAsync(
        string key,
        VersionHeaders versions,
        UpsEditor editor,
        UpsMonitor monitor,
        ClaimsPrincipal user,
        ICallerResolver callers,
        CancellationToken cancellationToken
    )
    {
        if (callers.ResolveOperator(user) is not { } caller)
        {
            return SignInRequired.ToProblem();
        }

        if (await editor.RemoveAsync(key, versions.IfMatch, caller.User, cancellationToken) is { } error)
        {
            return error.ToProblem();
        }

        await monitor.PollAsync(cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> SetDemoPowerAsync(
        DemoPowerRequest request,
        DemoSimulator demo,
        UpsMonitor monitor,
        CancellationToken cancellationToken
    )
    {
        if (!demo.HasUps)
        {
            return ApiError.NotFound("UPS_UNKNOWN", "No demo with a simulated UPS is running.").ToProblem();
        }

        demo.SetPowerCut(request.Cut);
        await monitor.PollAsync(cancellationToken);
        return TypedResults.NoContent();
    }
}
