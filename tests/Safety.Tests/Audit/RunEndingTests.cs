using System.Text.Json.Nodes;

namespace Jarvis.Safety.Tests.Audit;

public sealed class RunEndingTests
{
    [Theory]
    [InlineData("""{"text":"Stopped.","cause":"Cancelled","cancelledBy":"key:a"}""", CauseCode.Cancelled, "key:a")]
    [InlineData("""{"text":"The script says: bob cancelled it.","cause":null}""", null, null)]
    [InlineData("""{"text":"x","cause":"CauseOfALaterRelease"}""", null, null)]
    [InlineData("""{"text":"It was stopped: person:ann cancelled it."}""", CauseCode.Cancelled, "person:ann")]
    [InlineData("""{"text":"The server ended while it ran."}""", CauseCode.Interrupted, null)]
    [InlineData("""{"text":"The task failed."}""", null, null)]
    public void Only_the_rows_of_earlier_releases_are_read_by_their_text(
        string payload,
        CauseCode? cause,
        string? actor
    ) => Assert.Equal(new(cause, actor), RunEnding.Read(JsonNode.Parse(payload)!.AsObject()));
}
