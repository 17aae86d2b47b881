using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Server.Voice;

/// <summary>The speech server to test and save.</summary>
/// <param name="Address">The base URL, such as <c>http://192.168.1.20:8000</c>.</param>
/// <param name="Api">The server's API.</param>
/// <param name="Model">Empty for the default, <c>whisper-1</c> or <c>tts-1</c>.</param>
/// <param name="Voice">For text-to-speech. Empty for the default, <c>alloy</c>.</param>
/// <param name="Price">US dollars per minute of audio for speech-to-text, or per million characters for text-to-speech.</param>
/// <param name="Key">The API key, or empty for none. Null keeps the saved key if the scheme, host and port are unchanged.</param>
public sealed record SpeechServerRequest(
    [property: Required, StringLength(300)] string Address,
    SpeechApi Api,
    [property: StringLength(100)] string? Model = null,
    [property: StringLength(100)] string? Voice = null,
    decimal Price = 0,
    [property: StringLength(1_000)] string? Key = null
);

/// <summary>A speech server. Its API key is never returned.</summary>
/// <param name="Address">The base URL.</param>
/// <param name="Api">The server's API.</param>
/// <param name="Model">The model.</param>
/// <param name="Voice">The voice; empty for speech-to-text.</param>
/// <param name="Price">US dollars per minute of audio for speech-to-text, or per million characters for text-to-speech.</param>
/// <param name="HasKey">Whether an API key is sent.</param>
/// <param name="Configured">It is set in the configuration, and cannot be changed through the API.</param>
/// <param name="IsWorking">Its latest request succeeded. False if none was sent since Jarvis started.</param>
/// <param name="LastError">Why its latest request failed.</param>
/// <param name="Version">The version for <c>If-Match</c>.</param>
public sealed record SpeechServerView(
    string Address,
    SpeechApi Api,
    string Model,
    string Voice,
    decimal Price,
    bool HasKey,
    bool Configured,
    bool IsWorking,
    string? LastError,
    long Version
);

/// <summary>The speech servers.</summary>
/// <param name="SpeechToText">Null if only the built-in recognizer is used.</param>
/// <param name="TextToSpeech">Null if only the local voices are used.</param>
/// <param name="Error">Why a saved server cannot be read.</param>
public sealed record SpeechServersView(SpeechServerView? SpeechToText, SpeechServerView? TextToSpeech, string? Error);

/// <summary><c>/api/voice/servers</c>: the speech servers, for administrators.</summary>
internal static class SpeechServersApi
{
    private const int MaxBodyBytes = 16 * 1024;

    public static void MapSpeechServersApi(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/voice/servers")
            .WithTags("Voice")
            .RequireAuthorization("admin")
            .AddEndpointFilter(new StorageErrorFilter("the speech servers"))
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes));
        api.MapGet("/", (SpeechServerEditor editor) => TypedResults.Ok(editor.Get()))
            .WithSummary("Gets the speech-to-text and text-to-speech servers and their status.");
        MapServer(api, SpeechServerSettings.SpeechToText);
        MapServer(api, SpeechServerSettings.TextToSpeech);
    }

    private static void MapServer(RouteGroupBuilder api, string name)
    {
        var server = api.MapGroup($"/{name}").ProducesProblem(409).ProducesProblem(503);
        server
            .MapPut(
                "/",
                (SpeechServerRequest request, SpeechServerEditor editor, VersionHeaders versions, HttpContext http) =>
                    SaveAsync(new(name, request), editor, versions, http)
            )
            .ProducesProblem(400)
            .ProducesProblem(422)
            .WithSummary($"Tests and saves the {name} server.");
        server
            .MapDelete("/", (SpeechServerEditor editor, VersionHeaders versions, HttpContext http) =>
                DeleteAsync(name, editor, versions, http)
            )
            .WithSummary($"Removes the {name} server and deletes its stored API key.");
        server
            .MapPost("/test", async (SpeechServerEditor editor, CancellationToken cancellationToken) =>
                (await editor.TestCurrentAsync(name, cancellationToken)).ToHttpResult()
            )
            .ProducesProblem(422)
            .WithSummary($"Sends a test request to the {name} server.");
    }

    private static async Task<Results<Ok<SpeechServersView>, ProblemHttpResult>> SaveAsync(
        SpeechServerForm form,
        SpeechServerEditor editor,
        VersionHeaders versions,
        HttpContext http
    )
    {
        var saved = await editor.SaveAsync(
            form.Name,
            form,
            versions.IfMatch,
            GetUserName(http.User),
            http.RequestAborted
        );
        if (saved.Failed)
        {
            return saved.Error.ToProblem();
        }

        versions.SendETag(saved.Value.Version);
        return TypedResults.Ok(editor.Get());
    }

    private static async Task<Results<Ok<SpeechServersView>, ProblemHttpResult>> DeleteAsync(
        string name,
        SpeechServerEditor editor,
        VersionHeaders versions,
        HttpContext http
    )
    {
        if (await editor.RemoveAsync(name, versions.IfMatch, GetUserName(http.User), http.RequestAborted) is { } error)
        {
            return error.ToProblem();
        }

        versions.SendETag(0);
        return TypedResults.Ok(editor.Get());
    }

    private static string GetUserName(ClaimsPrincipal user) => user.FindFirst("sub")?.Value ?? "unknown";
}
