using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Server.Messaging;

/// <summary>The <c>/api/messenger</c> endpoints: the settings of the two-way chat, and the links of accounts.</summary>
internal static class MessengerApi
{
    private const int MaxBodyBytes = 1024;

    public static void MapMessengerApi(this IEndpointRouteBuilder app)
    {
        var messenger = app.MapGroup("/api/messenger")
            .WithTags("Messenger")
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes))
            .ProducesProblem(503);
        messenger
            .MapGet("/settings", GetSettingsAsync)
            .RequireAuthorization(Policies.Admin)
            .WithSummary("Returns the settings of the two-way Telegram chat, and its current error.");
        messenger
            .MapPut("/settings", SaveSettingsAsync)
            .RequireAuthorization(Policies.Admin)
            .ProducesProblem(400)
            .ProducesProblem(403)
            .ProducesProblem(422)
            .WithSummary("Turns the chat and its RED approvals on or off. Turning either on needs a recent sign-in.");
        messenger
            .MapGet("/links", ListLinksAsync)
            .RequireAuthorization(Policies.Admin)
            .WithSummary("Lists the linked accounts.");
        messenger
            .MapDelete("/links/{name}", UnlinkAsync)
            .RequireAuthorization(Policies.Admin)
            .WithSummary("Unlinks a user's account.");
        messenger
            .MapGet("/link", GetOwnLinkAsync)
            .AllowScoped()
            .RequireAuthorization(Policies.Viewer)
            .WithSummary("Returns the signed-in user's link.");
        messenger
            .MapPost("/link/code", CreateCodeAsync)
            .AllowScoped()
            .RequireAuthorization(Policies.Viewer)
            .ProducesProblem(403)
            .ProducesProblem(409)
            .WithSummary("Creates a one-time code that links the signed-in user's account. Needs a recent sign-in.");
        messenger
            .MapDelete("/link", UnlinkOwnAsync)
            .AllowScoped()
            .RequireAuthorization(Policies.Viewer)
            .WithSummary("Unlinks the signed-in user's account.");
    }

    private static async Task<Ok<MessengerSettingsView>> GetSettingsAsync(
        MessengerSettingsEditor settings,
        VersionHeaders versions,
        CancellationToken cancellationToken
    ) => TypedResults.Ok(versions.SendETag(await settings.GetAsync(cancellationToken)));

    private static async Task<Results<Ok<MessengerSettingsView>, ProblemHttpResult>> SaveSettingsAsync(
        MessengerSettingsRequest request,
        HttpContext http,
        CurrentUser user,
        MessengerSettingsEditor settings,
        VersionHeaders versions,
        CancellationToken cancellationToken
    )
    {
        if (
            await settings.GrantsAccessAsync(request, cancellationToken)
            && await RecentAuthenticationFilter.CheckAsync(http) is { } confirmationNeeded
        )
        {
            return confirmationNeeded.ToProblem();
        }

        var saved = await settings.SaveAsync("", request, versions.IfMatch, user.Name, cancellationToken);
        return saved.Failed
            ? saved.Error.ToProblem()
            : TypedResults.Ok(versions.SendETag(await settings.GetAsync(cancellationToken)));
    }

    private static async Task<Ok<IReadOnlyList<MessengerLinkView>>> ListLinksAsync(
        LinkService links,
        CancellationToken cancellationToken
    ) => TypedResults.Ok(await links.ListAsync(cancellationToken));

    private static async Task<NoContent> UnlinkAsync(
        string name,
        CurrentUser user,
        LinkService links,
        CancellationToken cancellationToken
    )
    {
        await links.UnlinkAsync(Account.NormalizeName(name), user.Name, cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<Ok<MessengerAccountView>> GetOwnLinkAsync(
        CurrentUser user,
        LinkService links,
        CancellationToken cancellationToken
    ) => TypedResults.Ok(await links.GetAsync(user.Name, cancellationToken));

    private static async Task<Results<Ok<MessengerLinkCode>, ProblemHttpResult>> CreateCodeAsync(
        HttpContext http,
        CurrentUser user,
        LinkService links,
        CancellationToken cancellationToken
    )
    {
        if (await RecentAuthenticationFilter.CheckAsync(http) is { } confirmationNeeded)
        {
            return confirmationNeeded.ToProblem();
        }

        var result = await links.CreateCodeAsync(user, cancellationToken);
        return result.Value is { } code ? TypedResults.Ok(code) : result.Error!.ToProblem();
    }

    private static async Task<NoContent> UnlinkOwnAsync(
        CurrentUser user,
        LinkService links,
        CancellationToken cancellationToken
    )
    {
        await links.UnlinkAsync(user.Name, user.Name, cancellationToken);
        return TypedResults.NoContent();
    }
}
