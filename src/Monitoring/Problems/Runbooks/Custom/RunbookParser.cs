using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>Either a definition, or at least one error.</summary>
internal sealed record ParsedRunbook(RunbookDefinition? Definition, IReadOnlyList<RunbookError> Errors)
{
    /// <summary>Likely mistakes that do not stop the runbook from running.</summary>
    public IReadOnlyList<RunbookError> Warnings { get; init; } = [];
}

/// <summary>Parses and validates a custom runbook. Has no side effects.</summary>
/// <param name="catalog">The tools that steps can name.</param>
/// <param name="reservedNames">The names of the built-in runbooks.</param>
/// <param name="writesPerIncident">The policy's hourly limit, which all steps must fit in.</param>
internal sealed class RunbookParser(ToolCatalogue catalog, IReadOnlyList<string> reservedNames, int writesPerIncident)
{
    private const int MaxErrors = 20;

    [Limit("Longest duration in a custom runbook")]
    private const int MaxDurationSeconds = 24 * 60 * 60;

    /// <param name="yaml">The runbook's text.</param>
    /// <param name="linter">Adds the checks for text that a user enters. A stored runbook runs without them.</param>
    public ParsedRunbook Parse(string yaml, RunbookLinter? linter = null)
    {
        var document = RunbookYaml.Parse(yaml);
        if (document.Error is { } error)
        {
            return new(null, [RunbookYaml.FindCause(yaml, error) ?? new(error.Line, error.Message)]);
        }

        var schema = RunbookSchema.CreateStructure();
        var root = SchemaNormalizer.Normalize(document.Root, schema);
        var errors = ToErrors(document, SchemaValidator.Validate(root, schema, ""));
        if (errors.Count > 0)
        {
            return new(null, RunbookYaml.FindCause(yaml, null) is { } cause ? [cause] : errors);
        }

        var definition = root.Deserialize(RunbookDefinitionJson.Default.RunbookDefinition)!;
        definition = definition with { Steps = [.. definition.Steps.Select(NormalizeArguments)] };
        var violations = Check(definition);
        var findings = violations.Count > 0 || linter is null ? [] : linter.Check(definition);
        errors = ToErrors(document, violations.Concat(findings.Where(finding => !finding.IsWarning)));
        return errors.Count > 0 ? new(null, errors) : new(definition, []) { Warnings = ToErrors(document, findings) };
    }

    private RunbookStep NormalizeArguments(RunbookStep step) =>
        step.Tool is { } name && catalog.Find(name) is { } tool
            ? step with
            {
                Args = (JsonObject?)SchemaNormalizer.Normalize(step.Args, RunbookTools.GetArgumentSchema(tool)),
            }
            : step;

    private static List<RunbookError> ToErrors(YamlText document, IEnumerable<SchemaViolation> violations) =>
        [
            .. violations
                .Take(MaxErrors)
                .Select(violation => new RunbookError(
                    document.GetLine(violation.Path),
                    $"{(violation.Path is "" ? "The runbook" : PlainText.Shown(violation.Path, 100))} {violation.Message}"
                ))
                .OrderBy(error => error.Line),
        ];

    private List<SchemaViolation> Check(RunbookDefinition definition)
    {
        List<SchemaViolation> violations =
        [
            .. CheckDuration("trigger.for", definition.Trigger.For, 0),
            .. CheckDuration("cooldown", definition.Cooldown, 60),
            .. CheckDuration("verify.timeout", definition.Verify?.Timeout, 30),
            .. CheckConditions("conditions", definition.Conditions),
            .. CheckConditions("verify.conditions", definition.Verify?.Conditions),
            .. definition.Steps.SelectMany((step, index) => CheckStep($"steps[{index}]", step)),
        ];
        if (reservedNames.Contains(definition.Name))
        {
            violations.Add(new("name", "belongs to a built-in runbook. Choose another name."));
        }

        if (
            definition.Trigger.Selector is { Guests: { } guests, Clusters: null }
            && guests.Any(guest => guest.ValueKind is JsonValueKind.Number)
        )
        {
            violations.Add(
                new("trigger.selector.guests", "needs clusters, because a VMID is unique only in its cluster.")
            );
        }

        if (definition.Trigger.Check is not null && !ServiceCheckConditions.Kinds.Contains(definition.Trigger.Alert))
        {
            var kinds = string.Join(", ", ServiceCheckConditions.Kinds.Order(StringComparer.Ordinal));
            violations.Add(new("trigger.check", $"needs one of these alerts: {kinds}."));
        }

        if (!AlertKinds.IsApp(definition.Trigger.Alert))
        {
            var kinds = string.Join(", ", RunbookSchema.TriggerKinds.Where(AlertKinds.IsApp));
            var withoutApp = Placeholders.Example with { App = null };
            if (definition.Trigger.App is not null)
            {
                violations.Add(new("trigger.app", $"needs one of these alerts: {kinds}."));
            }
            else if (definition.Steps.Any(step => withoutApp.FindMissing(step.Args).Contains("app")))
            {
                violations.Add(new("steps", $"can use ${{app}} only with one of these alerts: {kinds}."));
            }
        }

        var callCount = definition.Steps.Count(step => step.Wait is null);
        if (callCount is 0 or > RunbookSchema.MaxSteps)
        {
            violations.Add(new("steps", $"must call 1 to {RunbookSchema.MaxSteps} tools."));
        }
        else if (callCount > writesPerIncident)
        {
            violations.Add(
                new(
                    "steps",
                    $"calls {callCount} tools, but the policy allows {writesPerIncident} changes per "
                        + "incident and hour. Remove steps, or raise the limit under Settings → Safety."
                )
            );
        }

        return violations;
    }

    private IEnumerable<SchemaViolation> CheckStep(string path, RunbookStep step)
    {
        if (step.Wait is not null)
        {
            return step is { Tool: null, Args: null }
                ? CheckDuration($"{path}.wait", step.Wait, 1)
                : [new($"{path}.wait", "must be a step of its own. Start its line with a hyphen.")];
        }

        if (step.Tool is null)
        {
            return [new($"{path}.tool", "is missing.")];
        }

        if (catalog.Find(step.Tool) is not { } tool)
        {
            var hint = step.Tool is "wait" or "sleep" or "delay" ? " To pause, write the step as '- wait: 30s'." : "";
            return
            [
                new($"{path}.tool", $"is unknown: there is no tool named '{PlainText.Shown(step.Tool, 60)}'.{hint}"),
            ];
        }

        if (!RunbookTools.IsAllowed(tool))
        {
            var reason = tool.Tier switch
            {
                Tier.Green => "is read-only, and a step must change something",
                Tier.Black => "is never allowed",
                _ => "is not available to runbooks",
            };
            return [new($"{path}.tool", $"cannot be {tool.Name}: this tool {reason}.")];
        }

        if (Placeholders.Example.FindMissing(step.Args).FirstOrDefault() is { } unknown)
        {
            var expected = string.Join(", ", Placeholders.Names);
            return
            [
                new(
                    $"{path}.args",
                    $"has the unknown placeholder '{PlainText.Shown(unknown, 60)}'. Expected: {expected}."
                ),
            ];
        }

        return SchemaValidator.Validate(
            Placeholders.Example.Expand(step.Args),
            RunbookTools.GetArgumentSchema(tool),
            $"{path}.args"
        );
    }

    private static IEnumerable<SchemaViolation> CheckDuration(string path, string? text, int minSeconds)
    {
        if (text is null)
        {
            return [];
        }

        if (DurationText.ParseSeconds(text) is not { } seconds)
        {
            return [new(path, $"is not valid. {RunbookSchema.DurationHint}")];
        }

        return seconds < minSeconds || seconds > MaxDurationSeconds
            ? [new(path, $"must be between {minSeconds}s and 24h.")]
            : [];
    }

    private static IEnumerable<SchemaViolation> CheckConditions(
        string path,
        IReadOnlyList<RunbookCondition>? conditions
    )
    {
        foreach (var (index, condition) in (conditions ?? []).Index())
        {
            var values = ConditionFields.All[condition.Field].Values;
            var texts = new[] { condition.Is, condition.IsNot }.OfType<string>().ToList();
            var hasBound = condition.Above is not null || condition.Below is not null;
            if (values is null && (!hasBound || texts.Count > 0))
            {
                yield return new($"{path}[{index}]", $"must compare {condition.Field} with above or below.");
            }
            else if (values is not null && (hasBound || texts.Count == 0 || !texts.All(values.Contains)))
            {
                yield return new($"{path}[{index}]", $"must set is or is_not to one of: {string.Join(", ", values)}.");
            }
        }
    }
}
