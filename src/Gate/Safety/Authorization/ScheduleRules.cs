using System.Text;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>Checks that a schedule's standing approval still covers a run.</summary>
internal static class ScheduleRules
{
    /// <summary>The refusal of a schedule's call that has not been through <see cref="VerifyAsync"/>.</summary>
    public static Verdict NotVerified { get; } = new(VerdictCode.DenyRole, "The schedule's approval was not verified.");

    /// <summary>Returns the call with the result of the check in <see cref="PreparedToolCall.ScheduleRefusal"/>.</summary>
    public static async Task<PreparedToolCall> VerifyAsync(
        PreparedToolCall call,
        Caller caller,
        HostDelegates host,
        CancellationToken cancellationToken
    )
    {
        if (caller is not Caller.Schedule schedule)
        {
            return call;
        }

        if (call.Tool.RunsJob)
        {
            return call with { ScheduleRefusal = await CheckStepsAsync(call, schedule, host, cancellationToken) };
        }

        var approval = schedule.Approval;
        call = await WithIdentitiesAsync(call, approval, host, cancellationToken);
        return call with
        {
            ScheduleRefusal = CheckCall(call, approval, schedule.Terms)
                ?? CheckGuests(call, approval, schedule.Terms)
                ?? await CheckUserAsync(schedule.Owner, schedule.Role, schedule, host, cancellationToken)
                ?? await CheckUserAsync(approval.ApprovedBy, Role.Operator, schedule, host, cancellationToken),
        };
    }

    /// <summary>Returns the schedule of a job as a schedule of one of its steps. Other callers are returned as they are.</summary>
    public static Caller ForStep(Caller caller, int index) =>
        caller is Caller.Schedule { Approval: var job } schedule
            ? schedule with
            {
                Approval = job.Steps![index] with
                {
                    ApprovedBy = job.ApprovedBy,
                    ApprovedBySecondPerson = job.ApprovedBySecondPerson,
                },
            }
            : caller;

    private static async Task<Verdict?> CheckStepsAsync(
        PreparedToolCall job,
        Caller.Schedule schedule,
        HostDelegates host,
        CancellationToken cancellationToken
    )
    {
        if (job.Tool.Name != schedule.Approval.Tool || job.Steps.Count != schedule.Approval.Steps?.Count)
        {
            return new(VerdictCode.DenyRole, $"The {schedule.Terms.Noun}'s approval does not cover this job.");
        }

        foreach (var (index, step) in job.Steps.Index())
        {
            var verified = await VerifyAsync(step.Call, ForStep(schedule, index), host, cancellationToken);
            if (verified.ScheduleRefusal is { } refusal)
            {
                return refusal;
            }
        }

        return null;
    }

    private static Verdict? CheckCall(PreparedToolCall call, ScheduleApproval approval, ScheduleTerms terms)
    {
        if (call.Tool.Name != approval.Tool || call.CanonicalArguments != Canonicalize(call, approval.Arguments))
        {
            return new(VerdictCode.DenyRole, $"The {terms.Noun}'s approval does not cover this call.");
        }

        return call.Tier == approval.Tier || call.Tier is Tier.Yellow
            ? null
            : new(VerdictCode.DenyRole, $"The tier of this action has changed. {terms.Renewal}");
    }

    // Binding again fills in the defaults of parameters that a later version has added.
    private static string Canonicalize(PreparedToolCall call, string arguments)
    {
        var json = call.Undo?.Unmask(JsonNode.Parse(arguments)!.AsObject()) ?? Encoding.UTF8.GetBytes(arguments);
        return PreparedToolCall.Canonicalize(call.Tool, ArgumentBinder.Bind(call.Tool.Parameters, json), call.Undo);
    }

    private static Verdict? CheckGuests(PreparedToolCall call, ScheduleApproval approval, ScheduleTerms terms)
    {
        var replaced = call.Targets.FirstOrDefault(t =>
            approval.Guests.Any(g => g.Target == t.State.Target && g.Identity != t.State.Identity)
        );
        return replaced is null
            ? null
            : new(
                VerdictCode.DenyState,
                $"The {replaced.State.Target} was replaced after the {terms.Noun} was approved. {terms.Renewal}"
            );
    }

    // The host reads a guest's identity only for a change, but a pinned guest must not be inspected or copied either.
    private static async Task<PreparedToolCall> WithIdentitiesAsync(
        PreparedToolCall call,
        ScheduleApproval approval,
        HostDelegates host,
        CancellationToken cancellationToken
    )
    {
        Touched[] targets = [.. call.Targets];
        foreach (var (index, touched) in call.Targets.Index())
        {
            var target = touched.State.Target;
            if (touched.Effect is Effect.Reads && approval.Guests.Any(g => g.Target == target))
            {
                var query = new TargetQuery(Kind.Guest, target.Id, target.Cluster) { Effect = Effect.Changes };
                var identity = await host.Find(query, cancellationToken) is [var guest] ? guest.Identity : null;
                targets[index] = touched with { State = touched.State with { Identity = identity } };
            }
        }

        return call with
        {
            Targets = targets,
        };
    }

    private static async Task<Verdict?> CheckUserAsync(
        string user,
        Role role,
        Caller.Schedule schedule,
        HostDelegates host,
        CancellationToken cancellationToken
    )
    {
        var name = PlainText.Shown(user, 100);
        if (await host.RoleOf(user, cancellationToken) is not { } currentRole || currentRole < role)
        {
            return new(
                VerdictCode.DenyRole,
                $"The user {name} no longer has the role that this {schedule.Terms.Noun} needs."
            );
        }

        return await host.ScopeOf(user, cancellationToken) is { } scope && !scope.Contains(schedule.Access)
            ? new(VerdictCode.DenyRole, $"The scope of {name} no longer covers this {schedule.Terms.Noun}.")
            : null;
    }
}
