using System.Collections.Concurrent;
using System.Security.Cryptography;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Voice;

/// <summary>Two words shown in the web UI. Saying them next approves one tool call.</summary>
public sealed record Challenge(string ApprovalId, string Words, DateTimeOffset ExpiresAt);

/// <summary>
/// Manages spoken approval challenges. Each user has at most one, and it is valid only for their next utterance.
/// </summary>
internal sealed class VoiceChallengeService(SafetyKernel kernel, TimeProvider time) : IAccountData
{
    [Limit("Time to say the two words that approve an action")]
    private static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(60);

    /// <summary>
    /// How long challenge words are still recognized, so that a user who says them late or twice gets an explanation.
    /// </summary>
    private static readonly TimeSpan RecognitionWindow = TimeSpan.FromMinutes(10);
    private readonly ConcurrentDictionary<string, (Challenge Challenge, string Seen)> _open = new(
        StringComparer.Ordinal
    );
    private readonly ConcurrentDictionary<string, DateTimeOffset> _lastShownAt = new(StringComparer.Ordinal);

    /// <summary>The words sound unlike each other and unlike any voice command.</summary>
    public static IReadOnlyList<string> Words { get; } =
    [
        "amber",
        "apple",
        "banjo",
        "basket",
        "blanket",
        "butter",
        "cactus",
        "candle",
        "carpet",
        "castle",
        "cherry",
        "circus",
        "cobalt",
        "coral",
        "cotton",
        "dinosaur",
        "eagle",
        "falcon",
        "forest",
        "garlic",
        "ginger",
        "hammer",
        "harbor",
        "honey",
        "island",
        "jacket",
        "jungle",
        "ladder",
        "lantern",
        "lemon",
        "lizard",
        "magnet",
        "marmalade",
        "meadow",
        "melon",
        "monkey",
        "mustard",
        "octopus",
        "ostrich",
        "panda",
        "parrot",
        "pencil",
        "pepper",
        "piano",
        "pickle",
        "pumpkin",
        "rabbit",
        "ribbon",
        "shadow",
        "spider",
        "thunder",
        "tiger",
        "tomato",
        "velvet",
        "volcano",
        "walrus",
        "window",
        "yogurt",
        "zebra",
    ];

    /// <summary>Chooses the words of a challenge.</summary>
    public Func<string> ChooseWords { private get; init; } = ChooseRandomWords;

    public static string ChooseRandomWords() => string.Join(' ', RandomNumberGenerator.GetItems(Words.ToArray(), 2));

    /// <summary>Returns the challenge currently shown to a user.</summary>
    public Challenge? GetOpen(string userName) =>
        _open.TryGetValue(userName, out var open) && open.Challenge.ExpiresAt > time.GetUtcNow()
            ? open.Challenge
            : null;

    /// <summary>Whether the user may be about to say challenge words.</summary>
    public bool WasRecentlyShown(string userName) =>
        _lastShownAt.TryGetValue(userName, out var shownAt) && time.GetUtcNow() - shownAt < RecognitionWindow;

    public Task OnDeletedAsync(string userName)
    {
        _open.TryRemove(userName, out _);
        _lastShownAt.TryRemove(userName, out _);
        return Task.CompletedTask;
    }

    /// <summary>Creates a challenge. Returns null if the call cannot be approved by voice.</summary>
    public Challenge? Create(Caller.Operator caller, string approvalId)
    {
        if (
            caller.Role < Role.Operator
            || kernel.Approvals.Find(approvalId)
                is not {
                    State: ApprovalState.Requested,
                    Tier: Tier.Red,
                    KeywordRequired: false,
                    Plan.AsksForSecret: null,
                    TwoPersons: false
                } approval
        )
        {
            return null;
        }

        var challenge = new Challenge(approvalId, ChooseWords(), time.GetUtcNow() + Lifetime);
        _open[caller.User] = (challenge, approval.Seen);
        _lastShownAt[caller.User] = time.GetUtcNow();
        return challenge;
    }

    /// <summary>
    /// Consumes the open challenge, whether or not the answer is right. Returns the reply to speak, or null if the
    /// transcript is not a challenge answer.
    /// </summary>
    public async Task<string?> AnswerAsync(
        Caller.Operator caller,
        string transcript,
        CancellationToken cancellationToken
    )
    {
        var open = _open.TryRemove(caller.User, out var removed) ? removed : default;
        var words = transcript.ToLowerInvariant().Split([' ', ',', '.', '!'], StringSplitOptions.RemoveEmptyEntries);
        if (words.Length != 2 || !words.All(Words.Contains))
        {
            return null;
        }

        if (open.Challenge is null || open.Challenge.ExpiresAt <= time.GetUtcNow())
        {
            return "No approval is waiting for those words. Please approve it in the dashboard.";
        }

        if (
            !CryptographicOperations.FixedTimeEquals(
                System.Text.Encoding.UTF8.GetBytes(string.Join(' ', words)),
                System.Text.Encoding.UTF8.GetBytes(open.Challenge.Words)
            )
        )
        {
            return "Those are not the words on the screen. Please approve it in the dashboard.";
        }

        var outcome = await kernel.Approvals.DecideAsync(
            open.Challenge.ApprovalId,
            new Decision.Approve(open.Seen, AnswerAtOnce: true),
            caller,
            cancellationToken
        );
        return outcome switch
        {
            ToolOutcome.Completed { Verification.State: VerificationState.NotConfirmed } =>
                "Approved, but the change is not confirmed.",
            { Result: RunResult.NothingToDo } => "There was nothing to do.",
            { Result: RunResult.PartlyDone } =>
                "Approved, but it is only partly done. See the conversation for details.",
            ToolOutcome.Completed => "Approved and completed.",
            ToolOutcome.Running => "Approved. It is running.",
            ToolOutcome.Refused => $"It was not run. {outcome.Verdict.Why}",
            _ => "Approved, but it failed. See the conversation for details.",
        };
    }
}
