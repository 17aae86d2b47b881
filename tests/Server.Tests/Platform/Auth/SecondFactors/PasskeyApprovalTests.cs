using System.Net;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Platform.Auth;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class PasskeyApprovalTests
{
    [Fact]
    public async Task Passkey_approves_only_the_request_of_its_challenge_and_only_while_the_policy_allows_it()
    {
        await using var rig = await ToolRig.StartAsync();
        var server = rig.Cluster.Server;
        var admin = new FactorClient(server, (await server.SignInAsync()).Access);
        await admin.SucceedAsync(
            "/api/keyword",
            new { password = TestServer.Password, keyword = "unknown to olga" },
            HttpMethod.Put
        );
        await server.AddAccountAsync("olga", AccountRole.Operator, TestServer.Password);
        var olga = new FactorClient(server, (await server.SignInAsync("olga")).Access);
        using var authenticator = new SoftwareAuthenticator(olga.Origin);
        await olga.AddPasskeyAsync(authenticator);
        var first = (await rig.CallAsync("reboot_node", new { node = "pve2" })).Answer.GetProperty("approval");
        var second = (await rig.CallAsync("reboot_node", new { node = "pve3" })).Answer.GetProperty("approval");

        using var byDefault = await olga.SendAsync(GetPath(first, "passkey-challenge"), new { seen = GetSeen(first) });
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "PASSKEY_APPROVAL_OFF", byDefault);
        using var policy = await admin.SetPolicyAsync([], operatorPasskeyApproval: true);
        Assert.Equal(HttpStatusCode.NoContent, policy.StatusCode);

        using var otherRequest = await ApproveAsync(second, GetSeen(second), await SignAsync(first, GetSeen(first)));
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "SECOND_FACTOR_WRONG", otherRequest);
        using var otherPlan = await ApproveAsync(first, GetSeen(first), await SignAsync(first, "another plan"));
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "SECOND_FACTOR_WRONG", otherPlan);
        using var outdatedPlan = await ApproveAsync(first, "another plan", await SignAsync(first, "another plan"));
        await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "DENY_STATE", outdatedPlan);
        using var noPlan = await ApproveAsync(first, null, await SignAsync(first, GetSeen(first)));
        await ProblemResponse.AssertAsync(HttpStatusCode.BadRequest, "DENY_ARGS", noPlan);

        var passkey = await SignAsync(first, GetSeen(first));
        using var approved = await rig.WithClockAsync(ApproveAsync(first, GetSeen(first), passkey));
        Assert.Equal(HttpStatusCode.OK, approved.StatusCode);
        using var replay = await ApproveAsync(first, GetSeen(first), passkey);
        await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "SECOND_FACTOR_WRONG", replay);

        async Task<object> SignAsync(JsonElement approval, string seen) =>
            FactorClient.Respond(
                await olga.SucceedAsync(GetPath(approval, "passkey-challenge"), new { seen }),
                authenticator.Sign
            );

        Task<HttpResponseMessage> ApproveAsync(JsonElement approval, string? seen, object response) =>
            olga.SendAsync(
                GetPath(approval, "decide"),
                new
                {
                    decision = "approve",
                    seen,
                    passkey = response,
                }
            );
    }

    private static string GetSeen(JsonElement approval) => approval.GetProperty("seen").GetString()!;

    private static string GetPath(JsonElement approval, string action) =>
        $"/api/approvals/{approval.GetProperty("id").GetString()}/{action}";
}
