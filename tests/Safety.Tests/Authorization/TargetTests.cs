namespace Jarvis.Safety.Tests.Authorization;

/// <summary>Matching of target rules, and resolution of targets.</summary>
public sealed class TargetTests : IDisposable
{
    private static readonly TargetState Web = new()
    {
        Target = new Target("lab", Kind.Guest, "101"),
        Name = "web",
        Tags = ["prod"],
        Pool = "core",
        Fingerprint = "",
    };
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    public static TheoryData<TargetRule, bool> Rules =>
        new()
        {
            {
                new TargetRule { Kind = Kind.Guest },
                false
            },
            {
                new TargetRule { Kind = Kind.Guest, Cluster = "lab" },
                false
            },
            {
                new TargetRule { Kind = Kind.Guest, Id = "101" },
                true
            },
            {
                new TargetRule { Kind = Kind.Node, Id = "101" },
                false
            },
            {
                new TargetRule
                {
                    Kind = Kind.Guest,
                    Id = "101",
                    Cluster = "lab",
                },
                true
            },
            {
                new TargetRule
                {
                    Kind = Kind.Guest,
                    Id = "101",
                    Cluster = "other",
                },
                false
            },
            {
                new TargetRule { Kind = Kind.Guest, Id = "102" },
                false
            },
            {
                new TargetRule { Kind = Kind.Guest, Name = "WEB" },
                true
            },
            {
                new TargetRule { Kind = Kind.Guest, Name = "db" },
                false
            },
            {
                new TargetRule { Kind = Kind.Guest, Tag = "Prod" },
                true
            },
            {
                new TargetRule { Kind = Kind.Guest, Tag = "test" },
                false
            },
            {
                new TargetRule { Kind = Kind.Guest, Pool = "core" },
                true
            },
            {
                new TargetRule { Kind = Kind.Guest, Pool = "other" },
                false
            },
            {
                new TargetRule
                {
                    Kind = Kind.Guest,
                    Id = "101",
                    Name = "db",
                },
                false
            },
            {
                new TargetRule
                {
                    Kind = Kind.Guest,
                    Name = "web",
                    Tag = "test",
                },
                false
            },
            {
                new TargetRule
                {
                    Kind = Kind.Guest,
                    Tag = "prod",
                    Pool = "other",
                },
                false
            },
        };

    [Theory]
    [MemberData(nameof(Rules))]
    public void Rule_matches_only_if_all_its_criteria_match(TargetRule rule, bool matches) =>
        Assert.Equal(matches, rule.Fits(Web));

    [Fact]
    public async Task Refusal_names_the_protected_target_and_the_reason()
    {
        Assert.Equal(
            "jarvis (100) is protected: it has the tag jarvis-protected.",
            await GetRefusalReason("stop_vm", """{"guest":100}""")
        );
        Assert.Equal(
            "node pve1 of lab affects jarvis (100), which is protected: it has the tag jarvis-protected.",
            await GetRefusalReason("reboot_node", """{"node":"pve1"}""")
        );
        _rig.Kernel.Options = _rig.Kernel.Options with
        {
            Protected = [new TargetRule { Kind = Kind.Guest, Id = "101" }],
        };
        Assert.Equal(
            "web (101) is protected: it is listed as protected in the configuration.",
            await GetRefusalReason("stop_vm", """{"guest":101}""")
        );
    }

    [Fact]
    public async Task Target_named_twice_is_listed_once_with_the_most_severe_effect()
    {
        var approval = await _rig.RequestApproval(
            "stop_many",
            """{"selector":{"tag":"prod","names":["web",101,"web"]}}""",
            Rig.Model
        );
        Assert.Equal(["web (101) in lab", "db (102) in lab"], approval.Plan.Targets.Select(t => t.Text));
        using var rig = new Rig();
        using var kernel = new SafetyKernel(
            ToolCatalogue.Of(new TwoTargetTools()),
            rig.Cluster.Host,
            rig.Options,
            Path.Combine(rig.Folder, "pairs"),
            rig.Time
        );
        foreach (var json in new[] { """{"kept":101,"gone":101}""", """{"gone":101,"kept":"web"}""" })
        {
            var outcome = await kernel.Invoker.InvokeAsync(
                "swap",
                System.Text.Encoding.UTF8.GetBytes(json),
                Rig.Model,
                rig.Turn,
                Rig.Cancellation
            );
            Assert.Equal(
                Effect.Removes,
                Assert.Single(Assert.IsType<ToolOutcome.Waiting>(outcome).Approval.Plan.Targets).Effect
            );
        }

        var joined = await kernel.Invoker.InvokeAsync(
            "join",
            """{"gone":101,"kept":"web"}"""u8.ToArray(),
            Rig.Model,
            rig.Turn,
            Rig.Cancellation
        );
        Assert.Equal(
            Effect.Removes,
            Assert.Single(Assert.IsType<ToolOutcome.Waiting>(joined).Approval.Plan.Targets).Effect
        );
    }

    private sealed class TwoTargetTools
    {
        private int _calls;

        [Tool(Tier.Red, Outside = false), System.ComponentModel.Description("Swaps.")]
        public int Swap([Target(Kind.Guest, Effect = Effect.Adds)] GuestRef kept, [Target(Kind.Guest)] GuestRef gone) =>
            _calls += kept.Id.Value - gone.Id.Value;

        [Tool(Tier.Red, Outside = false), System.ComponentModel.Description("Joins.")]
        public int Join([Target(Kind.Guest)] GuestRef gone, [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef kept) =>
            _calls += kept.Id.Value - gone.Id.Value;
    }

    [Fact]
    public async Task Call_has_at_most_500_targets()
    {
        for (var i = 1000; i < 1499; i++)
        {
            Add(i);
        }

        Assert.IsType<ToolOutcome.Waiting>(
            await _rig.Invoke("stop_many", """{"selector":{"tag":"many","names":[102]}}""", Rig.Otto)
        );
        Add(1499);
        Assert.IsType<ToolOutcome.Waiting>(await _rig.Invoke("stop_many", """{"selector":{"tag":"many"}}""", Rig.Otto));
        await _rig.AssertRefused("DENY_ARGS", "stop_many", """{"selector":{"tag":"many","names":[102]}}""", Rig.Otto);

        void Add(int vmid) =>
            _rig.Cluster.Guests[vmid] = new TargetState
            {
                Target = new Target("lab", Kind.Guest, $"{vmid}"),
                Tags = ["many"],
                Fingerprint = "",
            };
    }

    [Fact]
    public async Task Target_lookup_times_out()
    {
        var lookupStarted = new TaskCompletionSource();
        var host = _rig.Cluster.Host with
        {
            Find = async (_, cancellationToken) =>
            {
                lookupStarted.SetResult();
                await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancellationToken);
                return [];
            },
        };
        using var kernel = new SafetyKernel(
            ToolCatalogue.Of(new RigTools(_rig.Cluster)),
            host,
            _rig.Options,
            Path.Combine(_rig.Folder, "silent"),
            _rig.Time
        );
        var call = kernel.Invoker.InvokeAsync(
            "start_vm",
            """{"guest":101}"""u8.ToArray(),
            Rig.Otto,
            _rig.Turn,
            Rig.Cancellation
        );
        await lookupStarted.Task;
        _rig.Time.Advance(TimeSpan.FromSeconds(10));
        Assert.Equal("DENY_STATE", Rig.Code(await call));
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task Exception_in_a_notice_listener_is_ignored()
    {
        var host = _rig.Cluster.Host with { Tell = _ => throw new InvalidOperationException("nobody is at home") };
        using var kernel = new SafetyKernel(
            ToolCatalogue.Of(new RigTools(_rig.Cluster)),
            host,
            _rig.Options,
            Path.Combine(_rig.Folder, "deaf"),
            _rig.Time
        );
        Assert.IsType<ToolOutcome.Completed>(
            await kernel.Invoker.InvokeAsync(
                "start_vm",
                """{"guest":101}"""u8.ToArray(),
                Rig.Otto,
                _rig.Turn,
                Rig.Cancellation
            )
        );
        Assert.True((await kernel.KillSwitch.SetAsync(true, Rig.Otto, Rig.Cancellation)).Allows);
    }

    private async Task<string> GetRefusalReason(string tool, string json) =>
        Assert.IsType<ToolOutcome.Refused>(await _rig.Invoke(tool, json, Rig.Otto)).Why;
}
