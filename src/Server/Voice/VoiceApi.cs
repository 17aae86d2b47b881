using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Server.Voice;

/// <summary>A component of the voice feature.</summary>
/// <param name="Name">The component's name.</param>
/// <param name="Does">Its purpose.</param>
/// <param name="Needed">True if no other component can replace it.</param>
/// <param name="Install">The command or instructions to install it; null if it is installed.</param>
/// <param name="LastError">
/// For a speech server, why the latest request failed; null if it succeeded or none was sent.
/// </param>
public sealed record VoicePart(string Name, string Does, bool Needed, string? Install, string? LastError = null);

/// <summary>The status of the voice feature.</summary>
/// <param name="Parts">Its components.</param>
/// <param name="Voices">The available voices.</param>
/// <param name="Authority">
/// The CA certificate that a device must install before its browser allows microphone access; null if none is needed.
/// </param>
public sealed record VoiceView(
    IReadOnlyList<VoicePart> Parts,
    IReadOnlyList<VoiceChoice> Voices,
    AuthorityView? Authority
);

/// <summary><c>/api/voice</c>: the voice status and approval challenges for the web UI.</summary>
internal static class VoiceApi
{
    public static void MapVoiceApi(this IEndpointRouteBuilder app)
    {
        var voice = app.MapGroup("/api/voice").WithTags("Voice");
        voice
            .MapGet("/", (HttpContext http, VoiceService service, ICallerResolver callers, IServiceProvider services) =>
                TypedResults.Ok(
                    new VoiceView(
                        HideErrorDetails(service.GetComponents(), callers.ResolveOperator(http.User)),
                        service.Voices.All,
                        services.GetService<ServerCertificate>()?.Authority
                    )
                )
            )
            .AllowScoped()
            .RequireAuthorization("viewer")
            .WithSummary(
                "Gets the voice components with install commands for missing ones, the available voices, and "
                    + "the CA certificate to trust."
            );
        voice
            .MapGet("/challenge", GetChallenge)
            .AllowScoped()
            .RequireAuthorization("operator")
            .WithSummary(
                "Gets the two words that approve the tool call that was just read aloud. "
                    + "Returns no content if no challenge is open."
            );
    }

    // An error can name a key file or the amount spent, which viewers may not see.
    private static IReadOnlyList<VoicePart> HideErrorDetails(IReadOnlyList<VoicePart> parts, Caller.Operator? user) =>
        user is { Role: >= Role.Operator }
            ? parts
            :
            [
                .. parts.Select(p =>
                    p.LastError is null ? p : p with { LastError = "An operator can see the reason." }
                ),
            ];

    private static Results<Ok<Challenge>, NoContent> GetChallenge(
        HttpContext http,
        ICallerResolver callers,
        VoiceChallengeService challengeService
    ) =>
        callers.ResolveOperator(http.User) is { } caller && challengeService.GetOpen(caller.User) is { } challenge
            ? TypedResults.Ok(challenge)
            : TypedResults.NoContent();
}
