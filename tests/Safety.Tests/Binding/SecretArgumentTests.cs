using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text;

namespace Jarvis.Safety.Tests.Binding;

/// <summary>A secret argument reaches its tool and nothing else.</summary>
public sealed class SecretArgumentTests
{
    private const string Password = "tangerine-walrus-81";
    private const string Arguments = $$"""{"password":"{{Password}}"}""";

    public sealed class PasswordTool
    {
        public string? Received { get; private set; }

        [Tool(Tier.Red, Outside = false), ClusterWide, Description("Sets a password.")]
        public Planned<string> SetPassword([Length(5, 64)] SecretText password) =>
            new(new() { Summary = $"Set it to {password}." }, (_, _) =>
            {
                Received = password.Reveal();
                return Task.FromResult("done");
            });
    }

    [Fact]
    public async Task A_pending_approval_stores_the_secret_encrypted_and_runs_with_it()
    {
        var tool = new PasswordTool();
        using var rig = new Rig(tools: tool);

        var approval = await rig.RequestApproval("set_password", Arguments, Rig.Otto);
        var stored = Assert.IsType<string>(rig.QueryDatabase("SELECT arguments || plan FROM approvals"));
        await rig.Approve(approval);

        Assert.Contains("jarvis-encrypted:", stored, StringComparison.Ordinal);
        Assert.DoesNotContain(Password, stored, StringComparison.Ordinal);
        Assert.Equal("Set it to [redacted].", approval.Plan.Summary);
        Assert.Equal(Password, tool.Received);
    }

    [Fact]
    public async Task Models_and_MCP_clients_cannot_pass_a_secret()
    {
        var tool = new PasswordTool();
        using var rig = new Rig(tools: tool);

        foreach (var caller in (Caller[])[Rig.Model, Rig.Mcp])
        {
            var verdict = (await rig.Invoke("set_password", Arguments, caller)).Verdict;

            Assert.Equal((VerdictCode.DenyArgs, "password"), (verdict.Code, verdict.Argument));
        }

        Assert.Null(tool.Received);
    }

    [Theory]
    [InlineData("abc", "5 to 64")]
    [InlineData(@"two\nlines", "one line")]
    [InlineData("[redacted]", "is redacted")]
    [InlineData("jarvis-encrypted:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA", "restarted")]
    public void An_unusable_secret_is_refused_without_quoting_it(string value, string reason)
    {
        var parameters = ToolCatalogue.Of(new PasswordTool()).Find("set_password")!.Parameters;

        var error = Assert.Throws<InvalidArgumentsException>(() =>
            ArgumentBinder.Bind(parameters, Encoding.UTF8.GetBytes($$"""{"password":"{{value}}"}"""))
        );

        Assert.Equal("password", error.Argument);
        Assert.Contains(reason, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain(value, error.Message, StringComparison.Ordinal);
    }
}
