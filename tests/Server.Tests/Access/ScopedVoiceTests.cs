using Jarvis.Server.Tests.Server.Voice;

namespace Jarvis.Server.Tests.Access;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class ScopedVoiceTests
{
    [Fact]
    public async Task A_spoken_question_reveals_no_guest_outside_the_scope()
    {
        await using var fixture = new ScopeFixture { Settings = [("Voice:ModelFolder", SpeechClips.ModelFolder)] };
        await fixture.InitializeAsync();

        var scoped = await AskAsync(fixture, await fixture.SignInAsync());
        var unrestricted = await AskAsync(fixture, fixture.Rig.Cluster.Signed);

        Assert.DoesNotContain("hidden-", scoped, StringComparison.Ordinal);
        Assert.Contains("hidden-104", unrestricted, StringComparison.Ordinal);
    }

    /// <summary>Asks about a hidden guest and returns the stored conversation.</summary>
    private static async Task<string> AskAsync(ScopeFixture fixture, SignedInUser user)
    {
        await using var device = await TestVoiceDevice.ConnectAsync(fixture.Rig, user);
        // The recognizer knows only the VMIDs in the user's scope, so the transcripts differ.
        var transcript = await device.SayAsync(fixture.Rig, "is v m one oh four running");
        Assert.Matches(@"^is vm \d+ running$", transcript);
        using var response = await fixture.Rig.Cluster.RequestAsync(
            HttpMethod.Get,
            $"/api/chat/sessions/{device.Session}",
            bearer: user.Access
        );
        var conversation = await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        Assert.Contains(transcript!, conversation, StringComparison.Ordinal);
        return conversation;
    }
}
