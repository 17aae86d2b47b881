using Jarvis.Server.Tests.Integrations.Notifications;

namespace Jarvis.Server.Tests.Monitoring.Problems;

internal static class RemediationRigChannels
{
    public static Task AddWebhookAsync(this RemediationRig rig, FakeWebhookServer hook) =>
        rig.SendAsync(
            HttpMethod.Post,
            "/api/notifications/channels",
            new
            {
                kind = "webhook",
                name = "Hook",
                values = new { url = hook.Address },
            }
        );
}
