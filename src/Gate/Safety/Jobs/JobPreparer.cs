namespace Jarvis.Safety;

/// <summary>
/// Gives a call that runs a job the tier, targets and side effects of its steps, so that the gate and the approver
/// evaluate what will run.
/// </summary>
internal sealed class JobPreparer(
    ToolCatalogue catalog,
    HostDelegates host,
    Func<PreparedToolCall, string?> findSecret,
    Func<PreparedToolCall, string?> findBlockError,
    TimeSpan stepTimeout,
    TimeProvider time
)
{
    /// <summary>All steps together can take this many times as long to plan as one.</summary>
    [Limit("Time to plan a whole job, as a multiple of `Safety:PlanSeconds`")]
    private const int TimeoutFactor = 6;

    /// <exception cref="InvalidArgumentsException">A step is invalid. The message names it.</exception>
    public async Task<PreparedToolCall> PrepareAsync(
        PreparedToolCall request,
        ToolCallPreparer preparer,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(stepTimeout * TimeoutFactor, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        var calls = request.Values.OfType<IReadOnlyList<JobStepCall>>().Single();
        var stepsArgument = request.Tool.Parameters.Members[GetStepsIndex(request)].Name;
        if (calls.Count is 0 or > JobLimits.MaxSteps)
        {
            throw new InvalidArgumentsException($"A job must have 1 to {JobLimits.MaxSteps} steps.")
            {
                Argument = stepsArgument,
            };
        }

        var cluster = request.Values.OfType<ClusterKey>().Select(key => key.Value).FirstOrDefault();
        var planner = new StepPlanner(host, preparer, calls, cluster);
        var validCalls = calls.TakeWhile(call => FindToolProblem(call.Tool) is null);
        await planner.PlanAheadAsync(validCalls.Select(call => FindStepTool(call.Tool)), linked.Token);
        foreach (var (index, call) in calls.Index())
        {
            try
            {
                RequireStorable(await planner.AddAsync(FindStepTool(call.Tool), call.Args, linked.Token));
            }
            catch (InvalidArgumentsException e)
            {
                throw new InvalidArgumentsException($"Step {index + 1}: {e.Message}", e.Code)
                {
                    Argument = stepsArgument,
                    Cause = e.Cause,
                };
            }
            catch (Exception e) when (e is WrongStateException or PathRefusedException)
            {
                // An outline has refused its arguments.
                var code = Verdict.FromException(e) ?? VerdictCode.DenyState;
                throw new InvalidArgumentsException($"Step {index + 1}: {e.Message}", code)
                {
                    Argument = stepsArgument,
                };
            }
        }

        return Combine(request, planner.Steps, stepsArgument);
    }

    /// <summary>Returns the request with other arguments for its steps.</summary>
    public static PreparedToolCall WithStepArguments(PreparedToolCall request, IEnumerable<string> arguments)
    {
        object?[] values = [.. request.Values];
        var index = GetStepsIndex(request);
        values[index] = ((IReadOnlyList<JobStepCall>)values[index]!)
            .Zip(arguments, (call, json) => call with { Args = new(json) })
            .ToArray();
        return request with
        {
            Values = values,
            CanonicalArguments = PreparedToolCall.Canonicalize(request.Tool, values, undo: null),
        };
    }

    private static int GetStepsIndex(PreparedToolCall request) =>
        Array.FindIndex(request.Values, value => value is IReadOnlyList<JobStepCall>);

    private Tool FindStepTool(string name) =>
        FindToolProblem(name) is { } problem ? throw new InvalidArgumentsException(problem) : catalog.Find(name)!;

    private string? FindToolProblem(string name)
    {
        var tool = catalog.Find(name);
        return tool switch
        {
            null => $"There is no tool named {PlainText.Shown(name, 60)}.",
            // A general read puts the state between two changes into the job's report.
            { Tier: Tier.Green, Waits: WaitKind.None, TakesApiArguments: false } =>
                $"{name} only reads, and no step can use another one's result. Call it before or after the job.",
            _ when ToolCatalogue.FlattenParameters(tool.Parameters).Any(m => m.Type == typeof(ToolArguments)) =>
                "A step cannot be a job or create a schedule.",
            _ => null,
        };
    }

    private void RequireStorable(PreparedStep step)
    {
        if (findBlockError(step.Call) is { } error)
        {
            throw new InvalidArgumentsException(error, VerdictCode.DenyState);
        }

        if (findSecret(step.Call) is { } argument)
        {
            throw new InvalidArgumentsException(
                $"The argument {argument} contains a secret, which a job cannot store."
            );
        }

        if (!PlanRenderer.CanShowStep(step))
        {
            throw new InvalidArgumentsException("The call is too long to review. Shorten the arguments.");
        }
    }

    private PreparedToolCall Combine(PreparedToolCall request, IReadOnlyList<PreparedStep> steps, string stepsArgument)
    {
        var calls = steps.Select(step => step.Call).ToList();
        var targets = calls
            .SelectMany(call => call.Targets)
            .GroupBy(touched => touched.State.Target)
            .Select(group => group.MaxBy(touched => touched.Effect)!)
            .ToList();
        if (targets.Count > JobLimits.MaxTargets)
        {
            throw new InvalidArgumentsException($"A job can have at most {JobLimits.MaxTargets} targets.");
        }

        var strictest = calls.Aggregate((a, b) => ToolCallPreparer.IsStricter(b.Tier, a.Tier) ? b : a);
        var isRaised = ToolCallPreparer.IsStricter(strictest.Tier, request.Tier);
        var blocked = calls.Find(call => call.StateError is not null);
        var blockedArgument = blocked?.StateErrorArgument is null ? null : stepsArgument;
        return WithStepArguments(request, calls.Select(call => call.CanonicalArguments)) with
        {
            Steps = steps,
            // Without the title, so that another title does not get around a denial.
            Digest = PreparedToolCall.Hash(
                string.Join('\n', [request.Tool.Name, catalog.Version, .. calls.Select(call => call.Digest)])
            ),
            Tier = isRaised ? strictest.Tier : request.Tier,
            EscalationReason = isRaised ? DescribeTier(strictest, calls.IndexOf(strictest) + 1) : null,
            Targets = targets,
            Consequences = [.. calls.SelectMany(call => call.Consequences)],
            Plan = request.Plan ?? new() { Summary = "Run the steps in order." },
            StateError = blocked is null
                ? request.StateError
                : $"Step {calls.IndexOf(blocked) + 1}: {blocked.StateError}",
            StateErrorArgument = blocked is null ? request.StateErrorArgument : blockedArgument,
            StateErrorCause = (blocked ?? request).StateErrorCause,
            StateErrorCommands = (blocked ?? request).StateErrorCommands,
        };
    }

    private static string? DescribeTier(PreparedToolCall call, int number) =>
        call switch
        {
            { EscalationReason: { } reason } => $"in step {number}, {reason}",
            { Tier: Tier.Black } => $"step {number} ({call.Tool.Name}) is never allowed in Jarvis",
            _ => null,
        };
}
