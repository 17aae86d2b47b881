using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>The points at which tests can inject a failure.</summary>
internal enum FaultPoint
{
    Prepare,
    Judge,
    Record,
    Run,
    Finish,
    Decide,
    Redeem,
}

/// <summary>The state and services shared by the components of the safety kernel.</summary>
internal sealed class KernelContext
{
    private readonly Lock _rulesLock = new();
    private volatile bool _killSwitchOverride;
    private volatile EffectiveRules _rules;

    /// <summary>
    /// The configured options, the stored policy and the server's self-protection rules, together with everything
    /// derived from them.
    /// </summary>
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

    public KernelContext(
        ToolCatalogue catalogue,
        HostDelegates host,
        SafetyOptions options,
        string folder,
        TimeProvider time
    )
    {
        host = host with { Tell = IgnoreExceptions(host.Tell) };
        (Catalogue, Host, Time) = (catalogue, host, time);
        Clock = new MonotonicClock(time);
        OutputCache = new ToolOutputCache(time);
        _rules = BuildRules(options, null, []);
        Store = new SafetyStore(folder, time, Clock, host.Tell)
        {
            OnOpened = transaction => Policy = PolicyDesk.Deserialize(transaction.Settings.GetPolicy()),
            BeforeOpen = host.BeforeStoreOpen,
            AfterOpen = host.AfterStoreOpen,
        };
        Preparer = new ToolCallPreparer(catalogue, host, options.PlanWithin, time);
        Executor = new ToolExecutor(this);
    }

    public ToolCatalogue Catalogue { get; }
    public HostDelegates Host { get; }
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
    public string PolicyVersion => _rules.Version;

    public TimeProvider Time { get; }
    public MonotonicClock Clock { get; }
    public SafetyStore Store { get; }
    public SafetyGate Gate => _rules.Gate;
    public ToolCallPreparer Preparer { get; }
    public ToolOutputCache OutputCache { get; }
    public OutputPolicy Output => _rules.Output;
    public PlanRenderer PlanRenderer => _rules.PlanRenderer;
    public ToolExecutor Executor { get; }
    public Action<FaultPoint> InjectFault { get; set; } = static _ => { };

    /// <summary>Keeps the kill switch on in memory when it could not be saved.</summary>
    public bool KillSwitchOverride
    {
        get => _killSwitchOverride;
        set => _killSwitchOverride = value;
    }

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
        var output = new OutputPolicy(options.MostOutputBytes, new SecretRedactor(options.Secrets), OutputCache);
        return new EffectiveRules(
            configured,
            policy,
            selfProtection,
            options,
            new SafetyGate(new ProtectedTargets(options.Protected)),
            output,
            new PlanRenderer(output),
            PreparedToolCall.Hash($"{Catalogue.Version}\n{policy?.Version}\n{SerializeTwoPersonRules(options)}")
        );
    }

    /// <summary>
    /// The two-person requirement is stored with an approval and is not evaluated again on use, so these rules must be
    /// part of the version.
    /// </summary>
    private static string SerializeTwoPersonRules(SafetyOptions options) =>
        JsonSerializer.Serialize([.. options.TwoPersons], SafetyJson.Default.ListTargetRule);

    /// <summary>A failing listener must not interrupt the kernel.</summary>
    private static Action<Notice> IgnoreExceptions(Action<Notice> notify) =>
        notice =>
        {
            try
            {
                notify(notice);
            }
            catch (Exception)
            {
                // There is nowhere left to report the error.
            }
        };

    public string NewAuditId() => Guid.CreateVersion7(Time.GetUtcNow()).ToString("N");

    public static string NewApprovalId() => RandomNumberGenerator.GetHexString(40, lowercase: true);

    public static AuditEntry CreateAuditEntry(
        string id,
        AuditPart part,
        Caller caller,
        Turn turn,
        string tool,
        Tier tier,
        string verdict,
        JsonObject payload,
        string approval = "",
        string digest = ""
    ) =>
        new()
        {
            Id = id,
            Part = part,
            Kind = caller.Kind,
            Actor = PlainText.Shown(caller.Actor, 200),
            Channel = PlainText.Shown(turn.Channel, 60),
            Tool = PlainText.Shown(tool, 100),
            Tier = tier,
            Verdict = verdict,
            Approval = approval,
            Digest = digest,
            Payload = payload.ToJsonString(),
        };

    public JsonObject CreateAuditPayload(PreparedToolCall? call, Verdict verdict, Caller caller)
    {
        var payload = new JsonObject { ["why"] = PlainText.Shown(Output.Redact(verdict.Why), 1000) };
        if (verdict.Consent != Consent.None)
        {
            payload["consent"] = verdict.Consent.ToString();
        }

        if (caller.Person is { } person)
        {
            payload["person"] = PlainText.Shown(person, 100);
        }

        if (caller is Caller.Operator { BreakGlass: { } breakGlass } && verdict.Consent == Consent.BreakGlass)
        {
            payload["breakGlass"] = PlainText.Shown(Output.Redact(breakGlass.Reason), 500);
        }

        if (call is null)
        {
            return payload;
        }

        payload["arguments"] = JsonNode.Parse(Output.RedactArguments(call.CanonicalArguments));
        payload["targets"] = new JsonArray([.. call.Targets.Select(t => (JsonNode)ProtectedTargets.Label(t.State))]);
        return payload;
    }
}
