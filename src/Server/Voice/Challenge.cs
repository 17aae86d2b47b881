using System.Collections.Concurrent;
using System.Security.Cryptography;
using Jarvis.Safety;

namespace Jarvis.Server.Voice;

/// <summary>Two words that a screen shows and that, said next, approve one call.</summary>
public sealed record Challenge(string ApprovalId, string Words, DateTimeOffset ExpiresAt);

/// <summary>The challenges that are open: one of each person's, good for the next thing that they say.</summary>
internal sealed class Challenges(SafetyKernel kernel, TimeProvider time)
{
    private static readonly TimeSpan Lives = TimeSpan.FromSeconds(60);

    /// <summary>Whoever says the words too late, or once more, is to be told so.</summary>
    private static readonly TimeSpan Remembered = TimeSpan.FromMinutes(10);
    private readonly ConcurrentDictionary<string, (Challenge Shown, string Seen)> _open = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, DateTimeOffset> _shown = new(StringComparer.Ordinal);

    /// <summary>They sound unlike one another, and like nothing else that is said here.</summary>
    public static IReadOnlyList<string> Words { get; } =
    [
        .. (
            "amber apple banjo basket blanket butter cactus candle carpet castle cherry circus cobalt coral cotton dinosaur eagle falcon forest garlic ginger hammer harbor honey island jacket jungle ladder lantern lemon "
            + "lizard magnet marmalade meadow melon monkey mustard octopus ostrich panda parrot pencil pepper piano pickle pumpkin rabbit ribbon shadow spider thunder tiger tomato velvet volcano walrus window yogurt zebra"
        ).Split(' '),
    ];

    /// <summary>Chooses the words of a challenge.</summary>
    public Func<string> Draw { private get; init; } = ByChance;

    public static string ByChance() => string.Join(' ', RandomNumberGenerator.GetItems(Words.ToArray(), 2));

    /// <summary>What a person's screen shows.</summary>
    public Challenge? Of(string person) =>
        _open.TryGetValue(person, out var open) && open.Shown.ExpiresAt > time.GetUtcNow() ? open.Shown : null;

    /// <summary>Whether a person may be about to say such words.</summary>
    public bool MayCome(string person) => _shown.TryGetValue(person, out var at) && time.GetUtcNow() - at < Remembered;

    /// <summary>Null for a call that no spoken word approves.</summary>
    public Challenge? Begin(Caller.Operator by, string approvalId)
    {
        if (
            by.Role < Role.Operator
            || kernel.Approvals.Find(approvalId)
                is not {
                    State: ApprovalState.Requested,
                    Tier: Tier.Red,
                    KeywordRequired: false,
                    TwoPersons: false
                } approval
        )
        {
            return null;
        }

        var shown = new Challenge(approvalId, Draw(), time.GetUtcNow() + Lives);
        _open[by.User] = (shown, approval.Seen);
        _shown[by.User] = time.GetUtcNow();
        return shown;
    }

    /// <summary>Uses up what is open, right or wrong. Null when what was said answers no challenge; else what became of it.</summary>
    public async Task<string?> AnswerAsync(Caller.Operator by, string said, CancellationToken cancellationToken)
    {
        var open = _open.TryRemove(by.User, out var one) ? one : default;
        var words = said.ToLowerInvariant().Split([' ', ',', '.', '!'], StringSplitOptions.RemoveEmptyEntries);
        if (words.Length != 2 || !words.All(Words.Contains))
        {
            return null;
        }

        if (open.Shown is null || open.Shown.ExpiresAt <= time.GetUtcNow())
        {
            return "No challenge is open. Please approve it on the screen.";
        }

        if (
            !CryptographicOperations.FixedTimeEquals(
                System.Text.Encoding.UTF8.GetBytes(string.Join(' ', words)),
                System.Text.Encoding.UTF8.GetBytes(open.Shown.Words)
            )
        )
        {
            return "Those are not the words on the screen. Please approve it there.";
        }

        var outcome = await kernel.Approvals.DecideAsync(
            open.Shown.ApprovalId,
            new Decision.Approve(open.Seen, AnswerAtOnce: true),
            by,
            cancellationToken
        );
        return outcome switch
        {
            ToolOutcome.Completed => "Approved, and done.",
            ToolOutcome.Running => "Approved. It is running.",
            ToolOutcome.Refused => $"It was not run. {outcome.Verdict.Why}",
            _ => "Approved, but it failed. The conversation says why.",
        };
    }
}
