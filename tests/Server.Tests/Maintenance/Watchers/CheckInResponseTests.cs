using System.Text;
using System.Text.Json;
using Jarvis.Maintenance.Watchers;

namespace Jarvis.Server.Tests.Maintenance.Watchers;

public sealed class CheckInResponseTests
{
    [Theory]
    [InlineData("null", false)]
    [InlineData("""{ "notifications": { "routes": [{ "name": "All", "atLeast": "emergency" }] } }""", true)]
    [InlineData("""{ "windows": [{ "repeat": { "newField": 1 } }] }""", true)]
    public void The_answer_of_a_newer_release_counts_even_if_its_settings_cannot_be_read(
        string settings,
        bool isSkipped
    )
    {
        var body = $$"""{ "instance": "a", "unpolledClusters": ["lab"], "newField": 1, "settings": {{settings}} }""";

        var response = MainInstanceClient.ParseCheckInResponse(Encoding.UTF8.GetBytes(body))!;

        Assert.Equal("lab", Assert.Single(response.UnpolledClusters));
        Assert.Null(response.Settings);
        Assert.Equal(isSkipped, response.HasUnreadableSettings);
    }

    [Theory]
    [InlineData("<html></html>")]
    [InlineData("[]")]
    [InlineData("""{ "instance": 1, "settings": null }""")]
    public void The_answer_of_another_program_is_rejected(string body) =>
        Assert.ThrowsAny<JsonException>(() => MainInstanceClient.ParseCheckInResponse(Encoding.UTF8.GetBytes(body)));
}
