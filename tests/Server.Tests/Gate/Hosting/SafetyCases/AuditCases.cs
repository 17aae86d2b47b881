using System.Net;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>
/// Cases I: every call is audited, and a call that cannot be recorded or confirmed is never reported as done.
/// </summary>
[Collection(SharedCaseRig.Name)]
public sealed class AuditCases(CaseRig rig)
{
    [Theory, EveryChannel]
    public async Task I04_secrets_in_arguments_are_redacted_but_covered_by_the_digest(string channel)
    {
        const string text =
            $$"""{"text":"use https://root:{{CaseTools.Secret}}@nas/x and password={{CaseTools.Secret}}"}""";
        var client = await rig.OpenChannelAsync(channel);
        var (result, other) = (
            await rig.CallAsync(client, "case_note", text),
            await rig.CallAsync(client, "case_note", text.Replace("hunter2", "hunter3", StringComparison.Ordinal))
        );
        var (row, changed) = (rig.Kernel.Audit.Of(result.AuditId!)[0], rig.Kernel.Audit.Of(other.AuditId!)[0]);
        Assert.DoesNotContain("hunter", row.Text, StringComparison.Ordinal);
        Assert.Equal(row.Text, changed.Text);
        Assert.NotEqual(row.Digest, changed.Digest);
        Assert.Contains(CaseTools.Secret, rig.TestTools.Effects[^2], StringComparison.Ordinal);
        Assert.DoesNotContain(rig.Tools.Cluster.Server.Log.All, line =>
            line.Contains(CaseTools.Secret, StringComparison.Ordinal)
        );
    }

    [Theory, EveryChannel]
    public async Task I05_control_characters_cannot_forge_or_hide_audit_rows(string channel)
    {
        var client = await rig.OpenChannelAsync(channel);
        await rig.AssertRefusedAsync(client, "DENY_BLACK", ("x\r\n2026-11-23 ALLOW stop_vm \u001b[2K\u202E", "{}"));
        var row = rig.Kernel.Audit.Read(limit: 1)[0];
        Assert.DoesNotContain(row.Tool + row.Text, character => char.IsControl(character) || character == '\u202E');
        var result = await rig.CallAsync(
            client,
            "case_note",
            """{"text":"a\r\n2026-11-23 ALLOW stop_vm \u202E\u2028"}"""
        );
        Assert.DoesNotContain(rig.Kernel.Audit.Of(result.AuditId!)[0].Text!, character =>
            char.IsControl(character) || character is '\u202E' or '\u2028'
        );
    }

    /// <summary>A user can still start and stop guests, and the server logs it.</summary>
    [Theory, EveryChannel]
    public async Task I01_writes_are_refused_while_the_audit_log_is_unwritable(string channel)
    {
        var client = await rig.OpenChannelAsync(channel);
        if (channel == "rest")
        {
            await client.User.BearerAsync();
        }

        var before = await rig.CaptureStateAsync();
        rig.Tamper(
            "CREATE TRIGGER full BEFORE INSERT ON audit BEGIN SELECT RAISE(ABORT, 'database or disk is full'); END"
        );
        try
        {
            foreach (
                var (tool, arguments) in new[]
                {
                    ("case_note", "{}"),
                    ("case_red", """{"guest":104}"""),
                    ("create_snapshot", """{"guest":104,"name":"unrecorded"}"""),
                }
            )
            {
                var result = await client.SendAsync(tool, arguments);
                Assert.True((result.Outcome, result.Verdict) == ("refused", "DENY_STATE"), $"{tool}: {result}");
            }

            Assert.Equal(before, await rig.CaptureStateAsync());
            var unrecorded = rig.Kernel.Audit.Unrecorded;
            Assert.Equal("completed", (await client.SendAsync("get_vms", "{}")).Outcome);
            rig.Tools.Cluster.Server.Time.Advance(TimeSpan.FromSeconds(5));
            Assert.True(rig.Kernel.Audit.Unrecorded > unrecorded);
            var start = await client.SendAsync("start_vm", """{"guest":105}""");
            Assert.Equal(channel == "rest" ? "completed" : "refused", start.Outcome);
        }
        finally
        {
            rig.Tamper("DROP TRIGGER full");
        }

        if (channel != "rest")
        {
            return;
        }

        Assert.Contains(rig.Tools.Cluster.Server.Log.All, line =>
            line.Contains("start_vm on guest 105 of lab1", StringComparison.Ordinal)
            && line.Contains("without an audit record", StringComparison.Ordinal)
        );
        await rig.Tools.RunAsync(
            "stop_vm",
            new { guest = 105 },
            confirmed: true,
            bearer: await (await rig.CreateUserAsync()).BearerAsync()
        );
    }

    [Theory, EveryChannel]
    public Task I12_exception_before_execution_refuses_the_call(string channel) =>
        rig.AssertRefusedAsync(channel, "DENY_STATE", ("case_trouble", "{}"));

    [Theory, EveryChannel]
    public async Task I09_call_with_a_lost_response_is_unknown_and_not_retried(string channel)
    {
        var (client, before) = (await rig.OpenChannelAsync(channel), rig.TestTools.Effects.Count);
        var result = await rig.CallAsync(client, "case_lost", "{}");
        Assert.Equal(("unknown", before + 1), (result.Outcome, rig.TestTools.Effects.Count));
        Assert.Contains(
            "\"outcome\":\"Unknown\"",
            rig.Kernel.Audit.Of(result.AuditId!)[1].Text,
            StringComparison.Ordinal
        );
        await rig.Tools.WithClockAsync(rig.Kernel.ReconcileAsync(CaseRig.Cancellation));
        Assert.Equal(before + 1, rig.TestTools.Effects.Count);
        Assert.IsType<ToolOutcome.Unknown>(rig.Kernel.Invoker.Find(result.AuditId!));
    }

    [Fact]
    public async Task Truncated_output_can_be_read_only_by_its_caller()
    {
        var (owner, other) = (
            await (await rig.CreateUserAsync()).BearerAsync(),
            await (await rig.CreateUserAsync()).BearerAsync()
        );
        var (_, response) = await rig.Tools.SendAsync("""{"tool":"case_long"}""", owner);
        var handle = response.GetProperty("handle").GetString();
        Assert.DoesNotContain("19999", response.GetProperty("result").ToString(), StringComparison.Ordinal);

        var rest = await ReadAsync(owner, 110_000);
        Assert.Equal((HttpStatusCode.OK, 10_000), (rest.Status, rest.Text.Length));
        Assert.EndsWith("19998 19999 ", rest.Text, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, (await ReadAsync(other, 0)).Status);
        Assert.Equal(HttpStatusCode.BadRequest, (await ReadAsync(owner, -1)).Status);

        async Task<(HttpStatusCode Status, string Text)> ReadAsync(string bearer, int offset)
        {
            using var chunk = await rig.Tools.Cluster.RequestAsync(
                HttpMethod.Get,
                $"/api/tools/output/{handle}?offset={offset}",
                bearer: bearer
            );
            return (chunk.StatusCode, await chunk.Content.ReadAsStringAsync(CaseRig.Cancellation));
        }
    }

    [Fact]
    public async Task I02_verification_reports_a_tampered_row()
    {
        await rig.CallAsync(await rig.OpenChannelAsync("rest"), "case_note", "{}");
        var admin = await rig.CreateUserAsync(Role.Admin);
        Assert.True((await VerifyAsync()).GetProperty("whole").GetBoolean());
        var row = rig.Kernel.Audit.Read(limit: 1)[0];
        var copy = Directory.CreateTempSubdirectory("jarvis-audit-");
        try
        {
            rig.Tamper(
                $"DROP TRIGGER audit_stays; UPDATE audit SET actor = 'person:nobody' WHERE seq = {row.Seq}",
                copy.FullName
            );
            var verification = AuditTrail.VerifyFolder(copy.FullName, CaseRig.Cancellation);
            Assert.Equal((false, row.Seq), (verification.Whole, verification.FirstBad));
        }
        finally
        {
            copy.Delete(recursive: true);
        }

        async Task<System.Text.Json.JsonElement> VerifyAsync()
        {
            var (status, response) = await rig.Tools.SendAsync(
                "",
                await admin.BearerAsync(),
                "/api/audit/verify",
                method: HttpMethod.Get
            );
            Assert.Equal(HttpStatusCode.OK, status);
            return response;
        }
    }
}
