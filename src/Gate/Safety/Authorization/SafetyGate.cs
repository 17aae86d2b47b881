namespace Jarvis.Safety;

/// <summary>
/// Decides whether a call is allowed, refused or needs approval. It is a pure function, so a table of cases tests it
/// completely.
/// </summary>
internal sealed class SafetyGate(ProtectedTargets protectedTargets)
{
    public Verdict Evaluate(GateInput call)
    {
        try
        {
            return CheckSteps(call with { StateError = null })
                ?? FindRefusal(call)
                ?? FileConsentRules.Evaluate(call, Evaluate)
                ?? EvaluateSecretRequest(call)
                ?? EvaluateSchedule(call)
                ?? EvaluateJob(call)
                ?? EvaluateTier(call);
        }
        catch (Exception e)
        {
            return new(VerdictCode.DenyState, $"The call could not be evaluated ({e.GetType().Name}).");
        }
    }

    internal static Verdict ViewerRefusal { get; } =
        new(VerdictCode.DenyRole, "Viewers have read-only access. Changes require the operator role.");

    private Verdict? FindRefusal(GateInput call) =>
        CheckKillSwitch(call)
        ?? CheckProtectedTargets(call)
        ?? CheckForbiddenTier(call)
        ?? CheckRole(call)
        ?? CheckUserIntent(call)
        ?? CheckSecret(call)
        ?? CheckToolRole(call)
        ?? GeneralToolRules.CheckRequester(call)
        ?? InclusionRules.CheckRequester(call)
        ?? CheckTargetState(call)
        ?? MessengerRules.CheckRequester(call.Caller)
        ?? CheckBudget(call);

    private static Verdict? CheckKillSwitch(GateInput call) =>
        call.KillSwitchOn && call.Tier > Tier.Green ? CreateKillRefusal(call) : null;

    private static Verdict CreateKillRefusal(GateInput call) =>
        call.StoreProblem is { } problem
            ? new(
                VerdictCode.DenyKill,
                $"Changes are blocked because safety.db is unavailable: {PlainText.Shown(problem, 400)}"
            )
            {
                Cause = CauseCode.StoreUnavailable,
            }
            : new(
                VerdictCode.DenyKill,
                "The kill switch is on. All changes are blocked until an administrator turns it off."
            );

    private Verdict? CheckProtectedTargets(GateInput call)
    {
        foreach (var target in call.Targets.SelectMany(t => InclusionRules.Exclude(t, call.IncludedTargets)))
        {
            if (call.Tier > Tier.Green && protectedTargets.GetRefusalReason(target) is { } reason)
            {
                return new(VerdictCode.DenyProtected, InclusionRules.AddAdvice(reason, call.Tool, target));
            }
        }

        return call.Tier > Tier.Green && call.Consequences is [var first, ..] && call.Caller is not Caller.Operator
            ? new(
                VerdictCode.DenyProtected,
                $"{PlainText.Shown(first.Text, 300)} Only a signed-in user can do this directly."
            )
            {
                Cause = CauseCode.SideEffect,
            }
            : null;
    }

    private static Verdict? CheckForbiddenTier(GateInput call) =>
        call.Tier is > Tier.Red or < Tier.Green
            ? new(
                VerdictCode.DenyBlack,
                call.EscalationReason is { } reason
                    ? $"This action is not allowed: {reason}."
                    : $"This action is never allowed in Jarvis. {call.Tool.Description}"
            )
            {
                Cause = call.EscalationReason is null ? CauseCode.ForbiddenTool : null,
            }
            : null;

    private static Verdict? CheckRole(GateInput call)
    {
        if (call.Caller.Scope is { } scope && !scope.Contains(call.Tool.Name))
        {
            return new(VerdictCode.DenyRole, "This caller is not allowed to use this action.");
        }

        if (call.Tier > Tier.Green && call.Caller.Role < Role.Operator)
        {
            return ViewerRefusal;
        }

        return call.Caller is Caller.Runbook runbook && runbook.Tool != call.Tool.Name && call.Tier > Tier.Green
            ? new(VerdictCode.DenyRole, $"The runbook {runbook.Name} can run only its own action.")
            : null;
    }

    private static Verdict? CheckToolRole(GateInput call) =>
        call.Caller.Role < call.Tool.MinRole
            ? new(VerdictCode.DenyRole, $"This action requires the {call.Tool.MinRole} role.")
            : UserOnlyRules.CheckRequester(call.Tool, call.Caller, call.Channel, call.Now);

    private static Verdict? CheckUserIntent(GateInput call)
    {
        var isChange = call.Tier > Tier.Green && !call.IsRead;
        if (isChange && call.IsQuestion && !call.RequestedByUser && call.Caller is Caller.Model)
        {
            return new(VerdictCode.DenyQuestion, "The user asked a question and did not request a change.");
        }

        // The user sees what would be sent, and decides.
        if (call.ConfirmsUnrequestedCalls && call.Tier > Tier.Green)
        {
            return null;
        }

        return call.Tool.Sends && call.Tainted && !call.RequestedByUser && call.Caller is not Caller.Operator
            ? new(
                VerdictCode.DenyTaint,
                "Data cannot be sent out after untrusted text was read, unless the user requests it."
            )
            : null;
    }

    // A secret that a model supplies has already been sent to the model's provider.
    private static Verdict? CheckSecret(GateInput call) =>
        call is { SecretArgument: { } name, Caller: Caller.Model or Caller.McpClient }
            ? new(
                VerdictCode.DenyArgs,
                $"A model cannot set {name}. Omit it, or have the user enter it in the dashboard."
            )
            {
                Argument = name,
            }
            : null;

    private static Verdict? CheckTargetState(GateInput call) =>
        call.StateError is { } reason
            ? new(VerdictCode.DenyState, reason)
            {
                Argument = call.StateErrorArgument,
                Cause = call.StateErrorCause,
                Obstacle = call.StateErrorObstacle,
                FixCommands = call.StateErrorCommands,
            }
            : null;

    private static Verdict? CheckBudget(GateInput call)
    {
        if (!call.CountsAgainstBudget)
        {
            return null;
        }

        if (call.DeniedUntil is { } until && until > call.Now)
        {
            return DenialRules.Refuse(until);
        }

        return call.BudgetLeft >= call.BudgetUnits
            ? null
            : new(
                VerdictCode.DenyBudget,
                call.Caller is Caller.Runbook
                    ? "Another runbook is running in this cluster, or this incident has reached its hourly limit of attempts."
                    : "This caller has reached its hourly write limit (Safety:WritesPerHour). Each change counts for an "
                        + "hour, unless a user approved it. The dashboard's buttons have no limit."
            );
    }

    /// <summary>Only an approver can enter a missing secret, so nothing approves its call in advance. Null for other calls.</summary>
    private static Verdict? EvaluateSecretRequest(GateInput call)
    {
        if (call.AsksForSecret is not { } secret)
        {
            return null;
        }

        if (HasBreakGlass(call) || call.Caller is Caller.Schedule or Caller.PowerPlan)
        {
            return SecretRules.RefuseUnattended(secret);
        }

        var verdict = EvaluateTier(call);
        return verdict.Allows ? RequireApproval(call, $"the approver must enter the {secret.Argument}") : verdict;
    }

    /// <summary>Evaluates the run of a schedule or power plan, or a request for one. Returns null for all other calls.</summary>
    private Verdict? EvaluateSchedule(GateInput call)
    {
        if (PowerPlanRules.CheckCaller(call.Tool, call.Caller) is { } refusal)
        {
            return refusal;
        }

        if (call.Caller is Caller.PowerPlan plan)
        {
            // A later two-person rule would only leave its targets running until the battery is empty.
            var onBattery = call with { RequiresTwoPersons = false };
            return call.ScheduleRefusal ?? EvaluateScheduledRun(onBattery, plan.Approval, ScheduleTerms.PowerPlan);
        }

        if (call.Caller is Caller.Schedule schedule)
        {
            return call.ScheduleRefusal ?? EvaluateScheduledRun(call, schedule.Approval, ScheduleTerms.Schedule);
        }

        if (call.ScheduledTool is not { } scheduledTool)
        {
            return null;
        }

        if (call.Caller is Caller.Runbook)
        {
            return new(VerdictCode.DenyRole, "A runbook cannot create schedules.");
        }

        return FindRefusal(call with { Tool = scheduledTool })
            ?? EvaluateTier(call with { Caller = WithoutAdvanceApprovals(call.Caller) });
    }

    /// <summary>
    /// A job has the tier and the targets of all its steps, so only the rules for their tools remain. They come before a
    /// step's state error, which is not for a caller that may not use the tool.
    /// </summary>
    private Verdict? CheckSteps(GateInput call)
    {
        if (call.StepTools.Count > 0 && FindRefusal(call) is { } ofWholeJob)
        {
            return ofWholeJob;
        }

        foreach (var (index, tool) in call.StepTools.Index())
        {
            if (
                (FindRefusal(call with { Tool = tool }) ?? PowerPlanRules.CheckCaller(tool, call.Caller)) is { } refusal
            )
            {
                return refusal.ForStep(index);
            }
        }

        return null;
    }

    /// <summary>Evaluates the request for a job. Returns null for other calls.</summary>
    private Verdict? EvaluateJob(GateInput call) =>
        call switch
        {
            { Tool.RunsJob: false } => null,
            { Caller: Caller.Runbook } => new(VerdictCode.DenyRole, "A runbook cannot run a job."),
            { Tier: > Tier.Yellow } => EvaluateTier(call with { Caller = WithoutAdvanceApprovals(call.Caller) }),
            { Caller: Caller.Operator { Confirmed: true } } => PreApproved(Consent.Own, "the user confirmed the job"),
            _ when RequestedJobRules.Covers(call, Evaluate) => AllowedAndLogged with { Consent = Consent.Request },
            _ => RequireApproval(call, null),
        };

    // A schedule or a job outlasts break-glass and keys, so a user must approve each one.
    private static Caller WithoutAdvanceApprovals(Caller caller) =>
        caller switch
        {
            Caller.Operator user => user with { BreakGlass = null },
            Caller.ApiKey key => key with { Grants = [] },
            Caller.McpClient client => client with { Grants = [] },
            _ => caller,
        };

    // No user is present, so a run that its approval does not cover is refused instead of waiting.
    private static Verdict EvaluateScheduledRun(GateInput call, ScheduleApproval approval, ScheduleTerms terms) =>
        call switch
        {
            { ScheduledTool: not null } => new(VerdictCode.DenyRole, $"A {terms.Noun} cannot create schedules."),
            { Tainted: true } => new(
                VerdictCode.DenyTaint,
                $"A {terms.Noun} cannot run after untrusted text was read."
            ),
            { Tier: > Tier.Yellow, RequiresTwoPersons: true } when !approval.ApprovedBySecondPerson => new(
                VerdictCode.DenyRole,
                $"The two-person rule now applies to a target. {terms.Renewal}"
            ),
            { Tier: Tier.Orange, IsSimulated: false } when approval.IsSimulated => new(
                VerdictCode.DenyState,
                $"This {terms.Noun} was approved for a simulated cluster. {terms.Renewal}"
            ),
            { Tier: Tier.Orange, KeywordSet: false, IsSimulated: false } => new(
                VerdictCode.DenyState,
                "The approval passphrase was removed, which turns off ORANGE calls."
            ),
            _ => PreApproved(
                Consent.Standing,
                $"{PlainText.Shown(approval.ApprovedBy, 100)} approved this {terms.Noun}"
            ),
        };

    private static Verdict EvaluateTier(GateInput call) =>
        call.Tier switch
        {
            Tier.Green => new(VerdictCode.Allow, "The call is read-only."),
            Tier.Yellow => EvaluateYellow(call),
            Tier.Orange => EvaluateOrange(call),
            _ => EvaluateRed(call),
        };

    private static Verdict EvaluateYellow(GateInput call)
    {
        if (call.Caller is Caller.Operator { Confirmed: true } || HasBreakGlass(call))
        {
            return AllowedAndLogged;
        }

        if (call.Consequences.Count > 0)
        {
            return RequireApproval(call, "it has side effects on the cluster");
        }

        if (IsPossiblePromptInjection(call) && !call.IsRead)
        {
            return RequireApproval(call, "it was requested after untrusted text was read");
        }

        if (call.ConfirmsUnrequestedCalls && !call.RequestedByUser && (call.Tool.Sends || !call.Tool.ChangesNothing))
        {
            return RequireApproval(call, "the assistant proposed it");
        }

        return call.Caller.Ceiling >= Tier.Yellow || HasGrant(call)
            ? AllowedAndLogged
            : RequireApproval(call, DescribeCeiling(call.Caller));
    }

    private static Verdict EvaluateOrange(GateInput call)
    {
        if (HasBreakGlass(call))
        {
            return PreApproved(Consent.BreakGlass, "break-glass");
        }

        if (call.IsSimulated)
        {
            return RequireApproval(call, null);
        }

        if (!call.KeywordSet)
        {
            return new(
                VerdictCode.DenyState,
                "No approval passphrase is set. An administrator can set one in Settings."
            );
        }

        return call.RequestsLeft < 1
            ? TooManyRequests
            : new(VerdictCode.NeedsFactor, "This action requires the approval passphrase.");
    }

    private static Verdict EvaluateRed(GateInput call)
    {
        if (HasBreakGlass(call))
        {
            return PreApproved(Consent.BreakGlass, "break-glass");
        }

        if (call.RequiresTwoPersons)
        {
            return RequireApproval(call, "the two-person rule applies to its target");
        }

        if (call.Caller.Role < Role.Admin && call.StepTools.Append(call.Tool).Any(tool => tool.AdminApproves))
        {
            return RequireApproval(call, "only an administrator can approve it");
        }

        if (call.Caller is Caller.Operator { Confirmed: true })
        {
            return PreApproved(Consent.Own, "the user confirmed the call in the request");
        }

        if (call.Tool.IsGeneral)
        {
            return RequireApproval(call, null);
        }

        if (!IsPossiblePromptInjection(call) && HasGrant(call))
        {
            return PreApproved(Consent.Grant, "this API key has a grant for this tool and target");
        }

        if (!IsPossiblePromptInjection(call) && HasStandingApproval(call))
        {
            return PreApproved(Consent.Standing, "a standing approval covers this runbook");
        }

        return RequireApproval(call, null);
    }

    private static bool IsPossiblePromptInjection(GateInput call) =>
        call.Tainted && !call.RequestedByUser && call.Caller is not Caller.Operator;

    private static bool HasBreakGlass(GateInput call) =>
        call.Caller is Caller.Operator { Role: Role.Admin, BreakGlass: { } breakGlass } user
        && breakGlass.User == user.User
        && breakGlass.Session == user.Session
        && call.Now < breakGlass.Until;

    private static bool HasGrant(GateInput call)
    {
        var grants = call.Caller switch
        {
            Caller.McpClient client => client.Grants,
            Caller.ApiKey key => key.Grants,
            _ => [],
        };
        return call.Targets.Count > 0
            && grants.Any(g => g.Tool == call.Tool.Name && call.Targets.All(t => g.Targets.Contains(t.State.Target)));
    }

    private static bool HasStandingApproval(GateInput call) =>
        call.Caller is Caller.Runbook runbook
        && call.Targets.Count > 0
        && runbook.Standing.Any(s =>
            s.Runbook == runbook.Name
            && s.Tool == call.Tool.Name
            && runbook.Autonomy >= s.Autonomy
            && call.Targets.All(t => t.State.Target.Kind == s.Kind)
        );

    private static Verdict RequireApproval(GateInput call, string? reason) =>
        call.RequestsLeft < 1
            ? TooManyRequests
            : new(VerdictCode.NeedsHuman, $"This action requires approval{(reason is null ? "" : $": {reason}")}.")
            {
                BareReason = reason is null ? "" : $"{reason}.",
            };

    private static string DescribeCeiling(Caller caller) =>
        caller is Caller.Runbook ? "Jarvis asks first for this fix" : "the requester can only read on its own";

    private static Verdict PreApproved(Consent consent, string reason) =>
        new(VerdictCode.AllowLogged, $"Approved: {reason}.", consent);

    private static Verdict AllowedAndLogged { get; } = new(VerdictCode.AllowLogged, "The call is not destructive.");

    internal static Verdict TooManyRequests { get; } =
        new(VerdictCode.DenyBudget, "Too many approval requests in one minute. Try again shortly.");
}
