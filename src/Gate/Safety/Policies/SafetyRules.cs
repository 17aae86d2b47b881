using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>
/// The rules in force: the configured options, the stored policy and the server's self-protection rules. A change to
/// any of them replaces everything that is derived from them in one step.
/// </summary>
internal sealed class SafetyRules
{
    private readonly Lock _rulesLock = new();
    private readonly ToolCatalogue _catalog;
    private readonly ToolOutputCache _outputCache;
    private volatile EffectiveRules _rules;

    public SafetyRules(ToolCatalogue catalog, SafetyOptions configured, ToolOutputCache outputCache)
    {
        _catalog = catalog;
        _outputCache = outputCache;
        _rules = BuildRules(configured, null, []);
    }

    /// <summary>The options in force: the configuration with the policy and self-protection applied.</summary>
    public SafetyOptions Options => _rules.Options;

    public SafetyOptions Configured
    {
        get => _rules.Configured;
        set => UpdateRules(r => BuildRules(value, r.Policy, r.SelfProtection));
    }

    public PolicyState? Policy
    {
        get => _rules.Policy;
        set => UpdateRules(r => BuildRules(r.Configured, value, r.SelfProtection));
    }

    public IReadOnlyList<TargetRule> SelfProtection
    {
        get => _rules.SelfProtection;
        set => UpdateRules(r => BuildRules(r.Configured, r.Policy, value));
    }

    /// <summary>The combined version of the tools and the policy. Approvals are bound to it.</summary>
    public string Version => _rules.Version;

    public SafetyGate Gate => _rules.Gate;
    public OutputPolicy Output => _rules.Output;
    public PlanRenderer PlanRenderer => _rules.PlanRenderer;

    private void UpdateRules(Func<EffectiveRules, EffectiveRules> change)
    {
        lock (_rulesLock)
        {
            _rules = change(_rules);
        }
    }

    private EffectiveRules BuildRules(
        SafetyOptions configured,
        PolicyState? policy,
        IReadOnlyList<TargetRule> selfProtection
    )
    {
        var options = policy?.Policy.ApplyTo(configured) ?? configured;
        options = options with { Protected = [.. options.Protected, .. selfProtection] };
        var output = new OutputPolicy(options.MostOutputBytes, new SecretRedactor(options.Secrets), _outputCache);
        return new EffectiveRules(
            configured,
            policy,
            selfProtection,
            options,
            new SafetyGate(new ProtectedTargets(options.Protected)),
            output,
            new PlanRenderer(output),
            PreparedToolCall.Hash($"{_catalog.Version}\n{policy?.Version}\n{SerializeTwoPersonRules(options)}")
        );
    }

    /// <summary>
    /// The two-person requirement is stored with an approval, so these rules are part of the version.
    /// </summary>
    private static string SerializeTwoPersonRules(SafetyOptions options) =>
        JsonSerializer.Serialize([.. options.TwoPersons], SafetyJson.Default.ListTargetRule);

    private sealed record EffectiveRules(
        SafetyOptions Configured,
        PolicyState? Policy,
        IReadOnlyList<TargetRule> SelfProtection,
        SafetyOptions Options,
        SafetyGate Gate,
        OutputPolicy Output,
        PlanRenderer PlanRenderer,
        string Version
    );
}
