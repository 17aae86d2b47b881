using Jarvis.Integrations.LanguageModels;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

public sealed class ToolCommandResultTests
{
    [Fact]
    public void A_result_truncated_at_any_position_is_parsed_as_far_as_possible()
    {
        const string FullJson = """{"exitCode":2,"output":"a\n\"b\" \u00e4 \uD83D\uDE00 😀\\","errors":"no room"}""";
        const string Output = "a\n\"b\" ä 😀 😀\\";

        var results = Enumerable
            .Range(0, FullJson.Length)
            .Select(length => ToolCommandResult.Parse(null, FullJson[..length]))
            .OfType<ToolCommandResult>()
            .ToList();

        Assert.All(results, result => Assert.StartsWith(result.Output, Output, StringComparison.Ordinal));
        Assert.Equal(
            (new ToolCommandResult("2", "", ""), new ToolCommandResult("2", Output, "no room")),
            (results[0], results[^1])
        );
    }
}
