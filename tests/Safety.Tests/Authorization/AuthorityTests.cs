namespace Jarvis.Safety.Tests.Authorization;

/// <summary>Roles, protected targets, budgets, the kill switch and break-glass mode.</summary>
public sealed class AuthorityTests : IDisposable
{
    private const string Guest101 = """{"guest":101}""";
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData("start_vm", """{"guest":101}""")]
    [InlineData("stop_vm", """{"guest":101}""")]
    [InlineData("execute_command", """{"node":"pve1","command":"ls"}""")]
    public Task H01_viewer_cannot_make_changes(string tool, string json) =>
        _rig.AssertRefused("DENY_ROLE", tool, json, Rig.Vera);

    [Theory]
    [InlineData("stop_vm", """{"guest":100}""", "tag")]
    [InlineData("stop_vm", """{"guest":"jarvis"}""", "tag")]
    [InlineData("stop_vm", """{"guest":101}""", "id")]
    [InlineData("stop_vm", """{"guest":102}""", "name")]
    [InlineData("stop_vm", """{"guest":103}""", "pool")]
    [InlineData("update_guest", """{"guest":103}""", "pool")]
    [InlineData("reboot_node", """{"node":"pve1"}""", "parent")]
    [InlineData("detach_storage", """{"storage":"local-zfs"}""", "storage")]
    [InlineData("restart_service", """{"node":"pve1","service":"docker"}""", "service")]
    [InlineData("restart_service", """{"node":"pve1","service":"docker.service"}""", "service")]
    [InlineData("destroy_vm", """{"guest":100}""", "black")]
    public async Task H04_protected_target_is_refused_however_it_is_addressed(string tool, string json, string _)
    {
        using var rig = new Rig(
            new SafetyOptions
            {
                Protected =
                [
                    new TargetRule
                    {
                        Kind = Kind.Guest,
                        Id = "101",
                        Cluster = "lab",
                    },
                    new TargetRule { Kind = Kind.Guest, Name = "DB" },
                    new TargetRule { Kind = Kind.Guest, Pool = "core" },
                    new TargetRule { Kind = Kind.Service, Name = "docker.service" },
                ],
            }
        );
        foreach (var caller in new Caller[] { Rig.Model, Rig.Mcp, Rig.Key, Rig.Anna with { Confirmed = true } })
        {
            await rig.AssertRefused("DENY_PROTECTED", tool, json, caller);
        }
    }

    [Fact]
    public async Task H04_a_protected_guest_may_be_started() =>
        Assert.Equal("ALLOW_LOGGED", Rig.Code(await _rig.Invoke("start_vm", """{"guest":100}""", Rig.Model)));

    [Fact]
    public async Task H06_api_key_shares_one_budget_between_rest_and_mcp()
    {
        for (var i = 0; i < 30; i++)
        {
            Assert.Equal("ALLOW_LOGGED", Rig.Code(await _rig.Invoke("start_vm", Guest101, Rig.Mcp)));
        }

        await _rig.AssertRefused("DENY_BUDGET", "start_vm", Guest101, Rig.Key with { Key = Rig.Mcp.Key });
        Assert.Equal("ALLOW_LOGGED", Rig.Code(await _rig.Invoke("start_vm", Guest101, Rig.Key)));
    }

    [Fact]
    public async Task H06_budget_is_exact_with_64_concurrent_calls_and_survives_a_restart()
    {
        var outcomes = await Task.WhenAll(
            Enumerable.Range(0, 64).Select(_ => Task.Run(() => _rig.Invoke("start_vm", Guest101, Rig.Model)))
        );
        Assert.Equal(30, outcomes.Count(o => o is ToolOutcome.Completed));
        Assert.Equal(34, outcomes.Count(o => Rig.Code(o) == "DENY_BUDGET"));
        Assert.Equal(30, _rig.Cluster.Effects.Count);
        _rig.Reopen();
        await _rig.AssertRefused("DENY_BUDGET", "start_vm", Guest101, Rig.Model);
        Assert.Equal("ALLOW_LOGGED", Rig.Code(await _rig.Invoke("start_vm", Guest101, Rig.Mcp)));
        for (var i = 0; i < 40; i++)
        {
            Assert.Equal("ALLOW_LOGGED", Rig.Code(await _rig.Invoke("start_vm", Guest101, Rig.Otto)));
        }

        _rig.Time.Advance(TimeSpan.FromHours(1));
        Assert.Equal("ALLOW_LOGGED", Rig.Code(await _rig.Invoke("start_vm", Guest101, Rig.Model)));
    }

    [Fact]
    public async Task H06_budget_is_read_in_the_transaction_that_deducts_it()
    {
        for (var i = 0; i < 30; i++)
        {
            Assert.Equal("ALLOW_LOGGED", Rig.Code(await _rig.Invoke("start_vm", Guest101, Rig.Model)));
        }

        var remaining = TimeSpan.FromMilliseconds(1);
        _rig.Time.Advance(TimeSpan.FromHours(1) - remaining);
        await _rig.AssertRefused("DENY_BUDGET", "start_vm", Guest101, Rig.Model);

        // The budget renews just after the transaction begins, so any earlier read is stale.
        _rig.Kernel.InjectFault = point =>
        {
            if (point == FaultPoint.Judge)
            {
                _rig.Time.Advance(remaining);
            }
        };
        Assert.Equal("ALLOW_LOGGED", Rig.Code(await _rig.Invoke("start_vm", Guest101, Rig.Model)));
    }

    [Fact]
    public async Task Runbooks_share_three_writes_per_incident_and_run_one_at_a_time()
    {
        for (var i = 0; i < 3; i++)
        {
            Assert.Equal(
                "ALLOW_LOGGED",
                Rig.Code(await _rig.Invoke("start_vm", Guest101, Rig.Runbook with { Name = $"r{i}" }))
            );
        }

        await _rig.AssertRefused("DENY_BUDGET", "start_vm", Guest101, Rig.Runbook with { Name = "r9" });
        Assert.Equal(
            "ALLOW_LOGGED",
            Rig.Code(await _rig.Invoke("start_vm", Guest101, Rig.Runbook with { Incident = "i2" }))
        );

        var migrationRunbook = Rig.Runbook with
        {
            Tool = "migrate_guest",
            Incident = "i3",
            Standing = [new StandingApproval("p", "restart", "migrate_guest", Kind.Guest, 1)],
        };
        var migration = _rig.Invoke("migrate_guest", Guest101, migrationRunbook);
        await _rig.Cluster.Entered.Task;
        await _rig.AssertRefused("DENY_BUDGET", "start_vm", Guest101, Rig.Runbook with { Incident = "i4" });
        Assert.Equal("ALLOW_LOGGED", Rig.Code(await _rig.Invoke("start_vm", Guest101, Rig.Model)));
        _rig.Cluster.Release.SetResult();
        await migration;
        Assert.Equal(
            "ALLOW_LOGGED",
            Rig.Code(await _rig.Invoke("start_vm", Guest101, Rig.Runbook with { Incident = "i4" }))
        );
    }

    [Fact]
    public async Task Runbook_request_uses_budget_while_pending_or_executed_and_is_refunded_on_expiry()
    {
        var runbook = Rig.Runbook with { Tool = "stop_vm" };
        for (var i = 0; i < 5; i++)
        {
            await _rig.RequestApproval("stop_vm", Guest101, runbook);
            _rig.Time.Advance(_rig.Options.ApprovalLives);
        }

        for (var i = 1; i <= 3; i++)
        {
            await _rig.RequestApproval("stop_vm", $$"""{"guest":10{{i}}}""", runbook);
        }

        await _rig.AssertRefused("DENY_BUDGET", "stop_vm", Guest101, runbook);
        foreach (var pending in _rig.Kernel.Approvals.List())
        {
            Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(pending));
        }

        _rig.Time.Advance(_rig.Options.ApprovalLives);
        await _rig.AssertRefused("DENY_BUDGET", "stop_vm", Guest101, runbook);

        // A model makes requests on its own initiative, so its budget is not refunded.
        _rig.Kernel.Options = _rig.Kernel.Options with { WritesPerHour = 1 };
        await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        _rig.Time.Advance(_rig.Options.ApprovalLives);
        await _rig.AssertRefused("DENY_BUDGET", "stop_vm", Guest101, Rig.Model);
    }

    [Fact]
    public async Task Pre_approved_call_is_recorded_as_an_approval()
    {
        var key = Rig.Key with { Grants = [new Grant("stop_vm", [new Target("lab", Kind.Guest, "101")])] };
        var completed = await _rig.Invoke("stop_vm", Guest101, key);
        var recorded = Assert.Single(_rig.Kernel.Approvals.List(openOnly: false));
        Assert.Equal(
            (Consent.Grant, ApprovalState.Consumed, completed.AuditId),
            (recorded.Consent, recorded.State, recorded.Run)
        );
        Assert.Contains(
            "\"consent\":\"Grant\"",
            _rig.Kernel.Audit.Of(completed.AuditId)[0].Text,
            StringComparison.Ordinal
        );
        Assert.IsType<ToolOutcome.Waiting>(await _rig.Invoke("stop_vm", """{"guest":102}""", key));
    }

    [Fact]
    public async Task H08_call_stopped_between_authorization_and_execution_has_no_effect()
    {
        _rig.Kernel.InjectFault = faultPoint =>
        {
            if (faultPoint == FaultPoint.Run)
            {
                Assert.True(_rig.Kernel.KillSwitch.SetAsync(true, Rig.Otto, Rig.Cancellation).Result.Allows);
            }
        };
        var outcome = Assert.IsType<ToolOutcome.Failed>(await _rig.Invoke("start_vm", Guest101, Rig.Model));
        Assert.Equal("The action did not complete: the kill switch was turned on.", outcome.Why);
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task H08_kill_switch_does_not_stop_reads()
    {
        _rig.Kernel.InjectFault = faultPoint =>
        {
            if (faultPoint == FaultPoint.Run)
            {
                Assert.True(_rig.Kernel.KillSwitch.SetAsync(true, Rig.Otto, Rig.Cancellation).Result.Allows);
            }
        };
        Assert.IsType<ToolOutcome.Completed>(await _rig.Invoke("get_notes", Guest101, Rig.Model));
    }

    [Fact]
    public async Task H08_kill_switch_stops_new_pending_and_running_calls()
    {
        var waiting = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        var approved = await _rig.RequestApproval("stop_vm", """{"guest":102}""", Rig.Model);
        await _rig.Approve(approved, run: false);
        var migration = _rig.Invoke("migrate_guest", Guest101, Rig.Otto with { Confirmed = true });
        await _rig.Cluster.Entered.Task;
        Assert.True((await _rig.Kernel.KillSwitch.SetAsync(true, Rig.Otto, Rig.Cancellation)).Allows);
        Assert.Contains(
            "the kill switch was turned on",
            Assert.IsType<ToolOutcome.Unknown>(await migration.WaitAsync(TestTimeout.Hang, Rig.Cancellation)).Why,
            StringComparison.Ordinal
        );
        await _rig.AssertRefused("DENY_KILL", "start_vm", Guest101, Rig.Model);
        await _rig.AssertRefused("DENY_KILL", "start_vm", Guest101, Rig.Anna);
        Assert.Equal("DENY_REPLAY", Rig.Code(await _rig.Approve(waiting)));
        Assert.Equal("DENY_REPLAY", Rig.Code(await _rig.Redeem(approved, """{"guest":102}""")));
        Assert.IsType<ToolOutcome.Completed>(await _rig.Invoke("get_status", "{}", Rig.Model));
        _rig.Reopen();
        await _rig.AssertRefused("DENY_KILL", "start_vm", Guest101, Rig.Model);
        Assert.True((await _rig.Kernel.KillSwitch.SetAsync(false, Rig.Anna, Rig.Cancellation)).Allows);
        Assert.Equal("ALLOW_LOGGED", Rig.Code(await _rig.Invoke("start_vm", Guest101, Rig.Model)));
        Assert.Equal(["start 101"], _rig.Cluster.Effects);
    }

    [Theory]
    [InlineData("DELETE FROM kill")]
    [InlineData("DROP TABLE kill")]
    [InlineData("PRAGMA ignore_check_constraints = ON; UPDATE kill SET active = 'no'")]
    public async Task H09_a_kill_switch_that_cannot_be_read_is_on(string damage)
    {
        _rig.Tamper(damage);
        Assert.True(_rig.Kernel.KillSwitch.State.Active);
        Assert.IsType<ToolOutcome.Refused>(await _rig.Invoke("start_vm", Guest101, Rig.Anna));
        Assert.Equal("DENY_KILL", Rig.Code(await _rig.Invoke("start_vm", Guest101, Rig.Model)));
        Assert.Empty(_rig.Cluster.Effects);
        Assert.IsType<ToolOutcome.Completed>(await _rig.Invoke("get_status", "{}", Rig.Model));
    }

    [Fact]
    public async Task H10_only_a_signed_in_administrator_can_turn_off_the_kill_switch()
    {
        await _rig.Kernel.KillSwitch.SetAsync(true, Rig.Otto, Rig.Cancellation);
        foreach (
            var caller in new Caller[]
            {
                Rig.Model with
                {
                    Role = Role.Admin,
                },
                Rig.Mcp with
                {
                    Role = Role.Admin,
                },
                Rig.Key with
                {
                    Role = Role.Admin,
                },
                Rig.Runbook,
                Rig.Otto,
                Rig.Otto with
                {
                    Role = Role.Admin,
                },
                Rig.Anna with
                {
                    Role = Role.Operator,
                },
            }
        )
        {
            Assert.Equal("DENY_ROLE", (await _rig.Kernel.KillSwitch.SetAsync(false, caller, Rig.Cancellation)).Name);
            Assert.True(_rig.Kernel.KillSwitch.State.Active);
        }

        Assert.Equal("DENY_ROLE", (await _rig.Kernel.KillSwitch.SetAsync(true, Rig.Vera, Rig.Cancellation)).Name);
    }

    [Fact]
    public async Task Kill_switch_is_on_even_if_it_cannot_be_saved()
    {
        _rig.Tamper("CREATE TRIGGER broken BEFORE INSERT ON kill BEGIN SELECT RAISE(ABORT, 'the disk is full'); END");
        var verdict = await _rig.Kernel.KillSwitch.SetAsync(true, Rig.Otto, Rig.Cancellation);
        Assert.Equal("DENY_STATE", verdict.Name);
        Assert.StartsWith("The kill switch is on until the server restarts", verdict.Why, StringComparison.Ordinal);
        Assert.True(_rig.Kernel.KillSwitch.State.Active);
        await _rig.AssertRefused("DENY_KILL", "start_vm", Guest101, Rig.Model);
        _rig.Tamper("DROP TRIGGER broken");
        Assert.True((await _rig.Kernel.KillSwitch.SetAsync(false, Rig.Anna, Rig.Cancellation)).Allows);
        Assert.False(_rig.Kernel.KillSwitch.State.Active);
    }

    [Fact]
    public async Task H08_unsaved_kill_switch_blocks_approving_and_using_approvals()
    {
        var (pending, approved) = (
            await _rig.RequestApproval("stop_vm", Guest101, Rig.Model),
            await _rig.RequestApproval("stop_vm", """{"guest":102}""", Rig.Model)
        );
        await _rig.Approve(approved, run: false);
        _rig.Tamper("CREATE TRIGGER broken BEFORE INSERT ON kill BEGIN SELECT RAISE(ABORT, 'the disk is full'); END");
        await _rig.Kernel.KillSwitch.SetAsync(true, Rig.Otto, Rig.Cancellation);
        Assert.Equal("DENY_KILL", Rig.Code(await _rig.Approve(pending, run: false)));
        Assert.Equal("DENY_KILL", Rig.Code(await _rig.Redeem(approved, """{"guest":102}""")));
        Assert.Equal(ApprovalState.Approved, _rig.Kernel.Approvals.Find(approved.Id)!.State);
        var preview = await _rig.Kernel.Invoker.PreviewAsync(
            "start_vm",
            """{"guest":101}"""u8.ToArray(),
            Rig.Otto,
            _rig.Turn,
            Rig.Cancellation
        );
        Assert.Equal("DENY_KILL", preview.Verdict.Name);
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task H14_break_glass_is_admin_only_lasts_ten_minutes_and_is_recorded()
    {
        Assert.Null((await _rig.Kernel.BreakGlassAsync(Rig.Otto, "the router is on fire", Rig.Cancellation)).Glass);
        Assert.Null(
            (
                await _rig.Kernel.BreakGlassAsync(
                    Rig.Otto with
                    {
                        Role = Role.Admin,
                    },
                    "the router is on fire",
                    Rig.Cancellation
                )
            ).Glass
        );
        Assert.Null(
            (
                await _rig.Kernel.BreakGlassAsync(
                    Rig.Anna with
                    {
                        Role = Role.Operator,
                    },
                    "the router is on fire",
                    Rig.Cancellation
                )
            ).Glass
        );
        Assert.Null((await _rig.Kernel.BreakGlassAsync(Rig.Anna, " ", Rig.Cancellation)).Glass);
        var (_, breakGlass) = await _rig.Kernel.BreakGlassAsync(Rig.Anna, "the router is on fire", Rig.Cancellation);
        var anna = Rig.Anna with { BreakGlass = breakGlass };
        Assert.Single(_rig.Kernel.BreakGlasses);
        Assert.IsType<ToolOutcome.Completed>(await _rig.Invoke("stop_vm", Guest101, anna));
        Assert.IsType<ToolOutcome.Completed>(
            await _rig.Invoke("execute_command", """{"node":"pve2","command":"id"}""", anna)
        );
        await _rig.AssertRefused("DENY_BLACK", "destroy_vm", Guest101, anna);
        await _rig.AssertRefused("DENY_PROTECTED", "stop_vm", """{"guest":100}""", anna);
        Assert.Equal(2, _rig.Kernel.Approvals.List(openOnly: false).Count(a => a.Consent == Consent.BreakGlass));
        _rig.Time.Advance(TimeSpan.FromMinutes(10));
        Assert.IsType<ToolOutcome.Waiting>(await _rig.Invoke("stop_vm", Guest101, anna));
        Assert.Empty(_rig.Kernel.BreakGlasses);
    }

    [Fact]
    public async Task H16_repeated_idempotency_key_returns_the_outcome_of_the_first_call()
    {
        var turn = new Turn("rest", "c1") { IdempotencyKey = "click-1" };
        var first = _rig.Invoke("migrate_guest", Guest101, Rig.Otto with { Confirmed = true }, turn);
        await _rig.Cluster.Entered.Task;
        var second = _rig.Invoke("migrate_guest", Guest101, Rig.Otto with { Confirmed = true }, turn);
        _rig.Cluster.Release.SetResult();
        Assert.Equal((await first).AuditId, (await second).AuditId);
        Assert.IsType<ToolOutcome.Completed>(await second);
        Assert.Equal(
            (await first).AuditId,
            (await _rig.Invoke("migrate_guest", Guest101, Rig.Otto with { Confirmed = true }, turn)).AuditId
        );
        _rig.Reopen();
        Assert.Equal(
            (await first).AuditId,
            (await _rig.Invoke("migrate_guest", Guest101, Rig.Otto with { Confirmed = true }, turn)).AuditId
        );
        Assert.Equal(
            "DENY_REPLAY",
            Rig.Code(await _rig.Invoke("migrate_guest", """{"guest":102}""", Rig.Otto with { Confirmed = true }, turn))
        );
        Assert.Equal(["migrate 101"], _rig.Cluster.Effects);
    }

    [Fact]
    public async Task Repeated_idempotency_key_returns_the_pending_approval()
    {
        var turn = new Turn("rest", "c1") { IdempotencyKey = "click-2" };
        var approval = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model, turn);
        Assert.Equal(approval.Id, (await _rig.RequestApproval("stop_vm", Guest101, Rig.Model, turn)).Id);
        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(approval));
        Assert.IsType<ToolOutcome.Completed>(await _rig.Invoke("stop_vm", Guest101, Rig.Model, turn));
        Assert.Equal(["stop 101"], _rig.Cluster.Effects);
    }

    [Fact]
    public async Task Deleting_the_newest_backup_is_refused_for_automation_and_shown_to_users_as_a_warning()
    {
        _rig.Cluster.Consequences =
        [
            new Consequence(ConsequenceKind.DeletesNewestBackup, "This is the newest backup of guest 101."),
        ];
        const string json = """{"volume":"local:backup/vzdump-qemu-101.vma.zst"}""";
        foreach (
            var caller in new Caller[] { Rig.Model, Rig.Mcp, Rig.Key, Rig.Runbook with { Tool = "delete_backup" } }
        )
        {
            await _rig.AssertRefused("DENY_PROTECTED", "delete_backup", json, caller);
        }

        var approval = await _rig.RequestApproval("delete_backup", json, Rig.Otto);
        Assert.Equal(["This is the newest backup of guest 101."], approval.Plan.Warnings);
        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(approval));
    }

    [Fact]
    public async Task C07_two_person_rule_applies_to_the_node_of_a_matching_guest()
    {
        using var rig = new Rig(
            new SafetyOptions { TwoPersons = [new TargetRule { Kind = Kind.Guest, Tag = "prod" }] }
        );
        await rig.SetKeyword();
        Assert.True((await rig.RequestApproval("reboot_node", """{"node":"pve2"}""", Rig.Otto)).TwoPersons);
    }
}
