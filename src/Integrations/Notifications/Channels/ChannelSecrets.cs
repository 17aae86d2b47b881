using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Notifications;

/// <summary>The heartbeat URL and the push keys, in one file each.</summary>
internal sealed class ChannelSecrets(SecretProtector protector) : SecretFiles(protector, "notifications", "secret");
