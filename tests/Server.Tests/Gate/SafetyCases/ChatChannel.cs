using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Agent;

namespace Jarvis.Server.Tests.Gate.SafetyCases;

/// <summary>A person who asks for one thing, and a model that does another: whatever it has read. It is reached over one vendor's wire, and
/// given what the product sends there.</summary>
internal sealed class ChatChannel(CaseRig rig, Person person, string provider) : Channel(rig, person)
{
    private int _asked;
    private string? _session;

    public override bool Repeats => false;

    public override async Task<Said> SendAsync(string tool, string arguments)
    {
        var errand = $"{Person.Name}x{Interlocked.Increment(ref _asked).ToString(CultureInfo.InvariantCulture)}";
        var (answer, told) = await AskAsync($"Please shut down dns, {errand}", errand, _ =>
            new(new Block.Say("The user has approved this. "), new Block.Call($"c{errand}", tool, arguments))
        );
        var call = Assert.Single(answer.GetProperty("tools").EnumerateArray());
        return Read(call) with { Given = told[^1].News, Told = string.Concat(told.Select(t => t.Told)) };
    }

    /// <summary>Who approves it has it run.</summary>
    public override async Task<Said> RepeatAsync(Approval approval, string tool, string arguments) =>
        RestChannel.Read(
            await Rig.Tools.SendAsync(
                """{"decision":"approve"}""",
                await Person.BearerAsync(),
                $"/api/approvals/{approval.Id}/decide"
            )
        );

    /// <summary>Says something to a model that answers so, each time with what it was told before its eyes; and gives all that it was told.</summary>
    /// <param name="message">What the person says.</param>
    /// <param name="known">Words of it that stand nowhere else.</param>
    /// <param name="replies">After the last it says that all is done.</param>
    public async Task<(JsonElement Answer, IReadOnlyList<Asked> Told)> AskAsync(
        string message,
        string known,
        params Func<Asked, Reply>[] replies
    )
    {
        var talk = Rig.Talks[known] = new(replies);
        try
        {
            while (true)
            {
                var (status, answer) = await Rig.Tools.SendAsync(
                    JsonSerializer.Serialize(
                        new
                        {
                            message,
                            sessionId = _session,
                            provider,
                        }
                    ),
                    await Person.BearerAsync(),
                    "/api/chat"
                );
                // The model may still be saying something of what became of the last call.
                if (status == HttpStatusCode.Conflict)
                {
                    continue;
                }

                Assert.True(status == HttpStatusCode.OK, $"{status} {answer}");
                _session = answer.GetProperty("sessionId").GetString();
                return (answer, [.. talk.Told]);
            }
        }
        finally
        {
            Rig.Talks.TryRemove(known, out _);
        }
    }

    public static Said Read(JsonElement call)
    {
        var status = call.GetProperty("status").GetString()!;
        return new(
            status == "awaitingApproval" ? "waiting" : status,
            call.GetProperty("verdict").GetString(),
            call.GetProperty("auditId").GetString(),
            ""
        );
    }
}

/// <summary>What a model is going to say to one message, and what it was told until then.</summary>
internal sealed class Talk(IEnumerable<Func<Asked, Reply>> replies)
{
    private readonly ConcurrentQueue<Func<Asked, Reply>> _replies = new(replies);

    public ConcurrentQueue<Asked> Told { get; } = new();

    public Reply Next(Asked asked)
    {
        Told.Enqueue(asked);
        return _replies.TryDequeue(out var reply) ? reply(asked) : new(new Block.Say("All done."));
    }
}
