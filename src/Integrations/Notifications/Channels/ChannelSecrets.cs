using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Notifications;

/// <summary>The secrets of the channels and the heartbeat, in one file each.</summary>
internal sealed class ChannelSecrets(SecretProtector protector) : SecretFiles(protector, "notifications", "secret");
