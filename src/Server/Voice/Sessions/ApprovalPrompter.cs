using Jarvis.Safety;

namespace Jarvis.Server.Voice;

/// <summary>Asks the user of a voice session for the approvals that an answer requested.</summary>
internal sealed class ApprovalPrompter(VoiceService service, VoiceUser user, FollowUpWindow followUp)
{
    /// <summary>A listener cannot review a longer job.</summary>
    [Limit("Steps of a job that can be approved by voice")]
    private const int MaxSpokenSteps = 5;

    /// <summary>The instruction after a plan takes about this long, and a user may answer during it.</summary>
    private static readonly TimeSpan InstructionDuration = TimeSpan.FromSeconds(2);
    private string? _promptedId;

    /// <summary>Records that speech which ended with <see cref="Prompt"/> was sent whole, and when it has been heard.</summary>
    public void OnSpoken(DateTimeOffset startedAt, TimeSpan duration)
    {
        if (_promptedId is { } id)
        {
            service.SpokenPlans.Add(user.Caller.User, id, startedAt + duration - InstructionDuration);
        }
    }

    /// <summary>Returns the sentence to speak, or null if nothing is waiting. Call it while the answer is being spoken.</summary>
    public string? Prompt(IReadOnlyList<string> approvalIds)
    {
        _promptedId = null;
        var waiting = approvalIds
            .Select(service.Approvals.Find)
            .OfType<Approval>()
            .Where(approval => approval.State is ApprovalState.Requested)
            .ToList();
        if (
            waiting is [var only]
            && only.Plan.Steps is not { Count: > MaxSpokenSteps }
            && GetInstruction(only) is { } instruction
        )
        {
            followUp.ExpectReply();
            _promptedId = only.Id;
            var summaries = (only.Plan.Steps ?? []).Select(step => step.Summary).Prepend(only.Plan.Summary);
            return $"{string.Join(". ", summaries.Select(summary => summary.TrimEnd('.')))}. {instruction}";
        }

        return waiting.Count > 0 ? "Please approve it in the dashboard." : null;
    }

    private string? GetInstruction(Approval approval)
    {
        if (approval is { Tier: Tier.Yellow, TwoPersons: false })
        {
            return "Say yes to confirm.";
        }

        return user.HasScreen && service.Challenges.Create(user.Caller, approval.Id) is not null
            ? "To approve it, say the two words on your screen."
            : null;
    }
}
