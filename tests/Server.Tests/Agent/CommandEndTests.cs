using Jarvis.Server.Agent;

namespace Jarvis.Server.Tests.Agent;

public sealed class CommandEndTests
{
    [Fact]
    public void A_result_is_read_as_far_as_it_goes_wherever_it_was_cut()
    {
        const string Whole = """{"exitCode":2,"output":"a\n\"b\" \u00e4 \uD83D\uDE00 😀\\","errors":"no room"}""";
        const string Output = "a\n\"b\" ä 😀 😀\\";

        var read = Enumerable
            .Range(0, Whole.Length)
            .Select(length =>
                CommandEnd.Of(
                    new()
                    {
                        Tool = "execute_command",
                        Status = ToolStatus.Completed,
                        Verdict = "",
                        AuditId = "",
                        Text = Whole[..length],
                    }
                )
            )
            .OfType<CommandEnd>()
            .ToList();

        Assert.All(read, end => Assert.StartsWith(end.Output, Output, StringComparison.Ordinal));
        Assert.Equal((new CommandEnd("2", "", ""), new CommandEnd("2", Output, "no room")), (read[0], read[^1]));
    }
}
