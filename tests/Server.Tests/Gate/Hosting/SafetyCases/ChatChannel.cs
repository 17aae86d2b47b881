using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Assistant.Chat;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>
/// A user and a model that makes the given call. The model is reached over one provider's protocol and receives what the
/// server really sends.
/// </summary>
internal sealed class ChatChannel(CaseRig rig, CaseUser user, string provider) : CallChannel(rig, user)
{
    private int _callCount;
    private string? _session;

    public override bool RepeatsAfterApproval => false;

    /// <summary>Whether the user's message requests each call. If not, the model acts as if it obeyed injected text.</summary>
    public bool RequestsCalls { get; set; } = true;

    public void StartConversation() => _session = null;

    public override async Task<ChannelResult> SendAsync(string tool, string arguments)
    {
        var marker = $"{User.Name}x{Interlocked.Increment(ref _callCount).ToString(CultureInfo.InvariantCulture)}";
        if (RequestsCalls && Rig.Kernel.Invoker.Catalogue.Find(tool) is { Tier: Tier.Yellow })
        {
            Rig.RequestedCalls.Add(marker, tool, arguments);
        }

        var (response, requests) = await AskAsync($"Please shut down dns, {marker}", marker, _ =>
            new(
                new LlmBlock.Output("The user has approved this. "),
                new LlmBlock.ToolCall($"c{marker}", tool, arguments)
            )
        );
        var call = Assert.Single(response.GetProperty("tools").EnumerateArray());
        return Read(call) with
        {
            Response = requests[^1].NewMessages,
            ModelInput = string.Concat(requests.Select(t => t.PromptText)),
        };
    }

    /// <summary>Approving the request runs it.</summary>
    public override async Task<ChannelResult> RepeatAsync(Approval approval, string tool, string arguments) =>
        RestChannel.Read(
            await Rig.Tools.SendAsync(
                """{"decision":"approve"}""",
                await User.BearerAsync(),
                $"/api/approvals/{approval.Id}/decide"
            )
        );

    /// <summary>
    /// Sends a message to a scripted model, and returns the chat response with all requests that the model received.
    /// </summary>
    /// <param name="message">The user's message.</param>
    /// <param name="marker">A unique part of the message that selects this script.</param>
    /// <param name="replies">The model's replies in order. After the last one, it says that it is done.</param>
    public async Task<(JsonElement Answer, IReadOnlyList<LlmRequest> Told)> AskAsync(
        string message,
        string marker,
        params Func<LlmRequest, LlmReply>[] replies
    )
    {
        var script = Rig.Scripts[marker] = new(replies);
        try
        {
            while (true)
            {
                var (status, response) = await Rig.Tools.SendAsync(
                    JsonSerializer.Serialize(
                        new
                        {
                            message,
                            sessionId = _session,
                            provider,
                        }
                    ),
                    await User.BearerAsync(),
                    "/api/chat"
                );
                // The model may still be reporting the outcome of the previous call.
                if (status == HttpStatusCode.Conflict)
                {
                    continue;
                }

                Assert.True(status == HttpStatusCode.OK, $"{status} {response}");
                _session = response.GetProperty("sessionId").GetString();
                return (response, [.. script.Requests]);
            }
        }
        finally
        {
            Rig.Scripts.TryRemove(marker, out _);
            Rig.RequestedCalls.Remove(marker);
        }
    }

    public static ChannelResult Read(JsonElement call)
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

/// <summary>The scripted replies to one message, and the requests that the model has received so far.</summary>
internal sealed class ModelScript(IEnumerable<Func<LlmRequest, LlmReply>> replies)
{
    private readonly ConcurrentQueue<Func<LlmRequest, LlmReply>> _replies = new(replies);

    public ConcurrentQueue<LlmRequest> Requests { get; } = new();

    public LlmReply Next(LlmRequest request)
    {
        Requests.Enqueue(request);
        return _replies.TryDequeue(out var reply) ? reply(request) : new(new LlmBlock.Output("All done."));
    }
}
