using System.Text.Json;

namespace Jarvis.Safety.Tests.Policies;

/// <summary>Validation, authorization and persistence of the safety policy.</summary>
public sealed class PolicyRuleTests : IDisposable
{
    private static readonly Policy ValidPolicy = new()
    {
        Protected = [],
        TwoPersons = [],
        WritesPerHour = 20,
        WritesPerIncident = 2,
        RequestsPerMinute = 5,
        ApprovalMinutes = 5,
    };
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    public static TheoryData<string, int, int> Numbers =>
        new()
        {
            { "writesPerHour", 1, 10_000 },
            { "writesPerIncident", 1, 100 },
            { "requestsPerMinute", 1, 1_000 },
            { "approvalMinutes", 1, 60 },
        };

    [Theory, MemberData(nameof(Numbers))]
    public async Task Limits_are_accepted_only_within_their_range(string name, int min, int max)
    {
        foreach (var valid in new[] { min, min + 1, max - 1, max })
        {
            Assert.Equal("ALLOW_LOGGED", (await SetAsync(With(name, valid))).Name);
        }

        var message = $"{name} must be {min} to {max}.";
        foreach (var invalid in new[] { min - 1, max + 1 })
        {
            var verdict = await SetAsync(With(name, invalid));
            Assert.Equal(("DENY_ARGS", message), Summarize(verdict));
            Assert.Equal(name, verdict.Argument);
        }

        Assert.Equal(max, GetLimit(_rig.Kernel.Policy.Current, name));
    }

    [Fact]
    public async Task There_are_at_most_200_rules_of_each_kind()
    {
        var rule = new TargetRule { Kind = Kind.Guest, Id = "101" };
        Assert.True(
            (
                await SetAsync(
                    ValidPolicy with
                    {
                        Protected = [.. Enumerable.Repeat(rule, 200)],
                        TwoPersons = [.. Enumerable.Repeat(rule, 200)],
                    }
                )
            ).Allows
        );
        Assert.Equal(
            ("DENY_ARGS", "protected can have at most 200 rules."),
            Summarize(await SetAsync(ValidPolicy with { Protected = [.. Enumerable.Repeat(rule, 201)] }))
        );
        Assert.Equal(
            ("DENY_ARGS", "twoPersons can have at most 200 rules."),
            Summarize(await SetAsync(ValidPolicy with { TwoPersons = [.. Enumerable.Repeat(rule, 201)] }))
        );
        Assert.Equal(
            ("DENY_ARGS", "protected can have at most 200 rules."),
            Summarize(await SetAsync(ValidPolicy with { Protected = null! }))
        );
        Assert.Equal(
            ("DENY_ARGS", "twoPersons can have at most 200 rules."),
            Summarize(await SetAsync(ValidPolicy with { TwoPersons = null! }))
        );
    }

    [Theory]
    [InlineData("""{"kind":"guest","id":"100"}""", null)]
    [InlineData("""{"kind":"guest","id":"999999999"}""", null)]
    [InlineData("""{"kind":"guest","name":"web"}""", null)]
    [InlineData("""{"kind":"guest","tag":"prod"}""", null)]
    [InlineData("""{"kind":"guest","pool":"prod"}""", null)]
    [InlineData("""{"kind":"guest","tag":"prod","pool":"prod","cluster":"lab","why":"it is"}""", null)]
    [InlineData("""{"kind":"node","id":"pve1"}""", null)]
    [InlineData("""{"kind":"node","name":"pve1"}""", null)]
    [InlineData("""{"kind":"storage","id":"nfs"}""", null)]
    [InlineData("""{"kind":"guest","why":"@100"}""", "A rule must specify at least one of id, name, tag and pool.")]
    [InlineData("""{"kind":"volume","id":"nfs"}""", "The kind of a rule must be guest, node or storage.")]
    [InlineData("""{"kind":"service","id":"ssh"}""", "The kind of a rule must be guest, node or storage.")]
    [InlineData("""{"kind":"path","id":"/etc"}""", "The kind of a rule must be guest, node or storage.")]
    [InlineData("""{"kind":"node","cluster":"lab"}""", "A rule must specify at least one of id, name, tag and pool.")]
    [InlineData("""{"kind":"node","tag":"prod"}""", "Only guest rules can specify a tag or a pool.")]
    [InlineData("""{"kind":"storage","id":"nfs","pool":"prod"}""", "Only guest rules can specify a tag or a pool.")]
    [InlineData(
        """{"kind":"node","id":"pve1","tag":"prod","pool":"prod"}""",
        "Only guest rules can specify a tag or a pool."
    )]
    [InlineData("""{"kind":"guest","id":"99"}""", "The id of a guest must be a VMID from 100 to 999999999.")]
    [InlineData("""{"kind":"guest","id":"1000000000"}""", "The id of a guest must be a VMID from 100 to 999999999.")]
    [InlineData("""{"kind":"guest","id":"0101"}""", "The id of a guest must be a VMID from 100 to 999999999.")]
    [InlineData("""{"kind":"guest","id":"+101"}""", "The id of a guest must be a VMID from 100 to 999999999.")]
    [InlineData("""{"kind":"guest","id":"web"}""", "The id of a guest must be a VMID from 100 to 999999999.")]
    [InlineData(
        """{"kind":"guest","name":""}""",
        "Each text field of a rule must be 1 to 100 characters long, without control characters."
    )]
    [InlineData(
        """{"kind":"guest","name":"@101"}""",
        "Each text field of a rule must be 1 to 100 characters long, without control characters."
    )]
    [InlineData(
        """{"kind":"node","id":"@101"}""",
        "Each text field of a rule must be 1 to 100 characters long, without control characters."
    )]
    [InlineData(
        """{"kind":"guest","tag":"@101"}""",
        "Each text field of a rule must be 1 to 100 characters long, without control characters."
    )]
    [InlineData(
        """{"kind":"guest","pool":"@101"}""",
        "Each text field of a rule must be 1 to 100 characters long, without control characters."
    )]
    [InlineData(
        """{"kind":"guest","id":"101","cluster":"@101"}""",
        "Each text field of a rule must be 1 to 100 characters long, without control characters."
    )]
    [InlineData(
        """{"kind":"guest","id":"101","why":"@101"}""",
        "Each text field of a rule must be 1 to 100 characters long, without control characters."
    )]
    [InlineData("""{"kind":"guest","name":"@100"}""", null)]
    [InlineData(
        """{"kind":"guest","name":"we\nb"}""",
        "Each text field of a rule must be 1 to 100 characters long, without control characters."
    )]
    public async Task Rule_is_accepted_or_refused_with_a_specific_error(string rule, string? invalid)
    {
        var text = rule.Replace("@100", new string('x', 100), StringComparison.Ordinal)
            .Replace("@101", new string('x', 101), StringComparison.Ordinal);
        var parsed = JsonSerializer.Deserialize($"[{text}]", SafetyJson.Default.ListTargetRule)![0];
        foreach (
            var policy in new[]
            {
                ValidPolicy with
                {
                    Protected = [parsed],
                },
                ValidPolicy with
                {
                    TwoPersons = [parsed],
                },
                ValidPolicy with
                {
                    Protected = [new() { Kind = Kind.Node, Id = "pve1" }, parsed],
                },
            }
        )
        {
            Assert.Equal(
                invalid is null ? ("ALLOW_LOGGED", "The policy was saved.") : ("DENY_ARGS", invalid),
                Summarize(await SetAsync(policy))
            );
        }
    }

    [Fact]
    public async Task Null_rule_is_refused() =>
        Assert.Equal(
            ("DENY_ARGS", "The kind of a rule must be guest, node or storage."),
            Summarize(await SetAsync(ValidPolicy with { Protected = [null!] }))
        );

    [Fact]
    public async Task Only_a_current_administrator_can_set_the_policy()
    {
        foreach (
            var by in new Caller[]
            {
                Rig.Otto,
                Rig.Vera,
                Rig.Model,
                Rig.Key,
                Rig.Mcp,
                Rig.Runbook,
                Rig.Otto with
                {
                    Role = Role.Admin,
                },
            }
        )
        {
            Assert.Equal(
                ("DENY_ROLE", "Only a signed-in administrator can change the policy."),
                Summarize(await _rig.Kernel.Policy.SetAsync(ValidPolicy, by, Rig.Cancellation))
            );
        }

        Assert.Null(_rig.Kernel.Policy.State);
        Assert.DoesNotContain(_rig.Kernel.Audit.Read(), r => r.Verdict == "POLICY_SET");
    }

    [Fact]
    public async Task Policy_applies_immediately_survives_a_restart_and_is_audited_with_its_predecessor()
    {
        var configured = _rig.Kernel.Policy.Current;
        Assert.Equal(
            (_rig.Options.WritesPerHour, (int)_rig.Options.ApprovalLives.TotalMinutes),
            (configured.WritesPerHour, configured.ApprovalMinutes)
        );
        await SetAsync(ValidPolicy with { WritesPerHour = 7 });
        var version = _rig.Kernel.Policy.Version;
        var rule = new TargetRule
        {
            Kind = Kind.Guest,
            Id = "101",
            Why = "it is mine",
        };
        await SetAsync(ValidPolicy with { WritesPerHour = 8, Protected = [rule], ApprovalMinutes = 9 });

        Assert.NotEqual(version, _rig.Kernel.Policy.Version);
        AssertPolicyApplied();
        var rows = _rig.Kernel.Audit.Read().Where(r => r.Verdict == "POLICY_SET").ToList();
        Assert.Equal([AuditPart.Decision, AuditPart.Decision], rows.Select(r => r.Part));
        using var payload = JsonDocument.Parse(rows[0].Text!);
        Assert.Equal(
            (8, 7),
            (
                payload.RootElement.GetProperty("policy").GetProperty("writesPerHour").GetInt32(),
                payload.RootElement.GetProperty("before").GetProperty("writesPerHour").GetInt32()
            )
        );
        await _rig.AssertRefused("DENY_PROTECTED", "stop_vm", """{"guest":101}""", Rig.Model);
        _rig.Reopen();
        AssertPolicyApplied();
        await _rig.AssertRefused("DENY_PROTECTED", "stop_vm", """{"guest":101}""", Rig.Model);
        Assert.Equal(
            _rig.Time.GetUtcNow().AddMinutes(9),
            (await _rig.RequestApproval("stop_vm", """{"guest":102}""", Rig.Model)).ExpiresAt
        );

        void AssertPolicyApplied()
        {
            var state = _rig.Kernel.Policy.State!;
            Assert.Equal(
                ("anna", 8, 9),
                (state.By, state.Policy.WritesPerHour, _rig.Kernel.Policy.Current.ApprovalMinutes)
            );
            Assert.Equal([rule], _rig.Kernel.Policy.Current.Protected);
        }
    }

    [Theory]
    [InlineData(
        """{"protected":[],"twoPersons":[],"writesPerHour":0,"writesPerIncident":2,"requestsPerMinute":5,"approvalMinutes":5}"""
    )]
    [InlineData("no policy")]
    public async Task Invalid_stored_policy_blocks_all_writes(string text)
    {
        await SetAsync(ValidPolicy);
        _rig.Tamper($"UPDATE policy SET text = '{text}'");
        _rig.Reopen();
        Assert.Equal("DENY_KILL", Rig.Code(await _rig.Invoke("start_vm", """{"guest":101}""", Rig.Otto)));
        Assert.Empty(_rig.Cluster.Effects);
    }

    private Task<Verdict> SetAsync(Policy policy) => _rig.Kernel.Policy.SetAsync(policy, Rig.Anna, Rig.Cancellation);

    private static (string Name, string Why) Summarize(Verdict verdict) => (verdict.Name, verdict.Why);

    private static Policy With(string name, int value) =>
        name switch
        {
            "writesPerHour" => ValidPolicy with { WritesPerHour = value },
            "writesPerIncident" => ValidPolicy with { WritesPerIncident = value },
            "requestsPerMinute" => ValidPolicy with { RequestsPerMinute = value },
            _ => ValidPolicy with { ApprovalMinutes = value },
        };

    private static int GetLimit(Policy policy, string name) =>
        name switch
        {
            "writesPerHour" => policy.WritesPerHour,
            "writesPerIncident" => policy.WritesPerIncident,
            "requestsPerMinute" => policy.RequestsPerMinute,
            _ => policy.ApprovalMinutes,
        };
}
