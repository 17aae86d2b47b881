using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

internal static class StandingRequestsSetup
{
    public static IHostApplicationBuilder AddStandingRequests(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddDocuments(StandingRequestStore.Kind)
            .AddGuestData<StandingRequestStore>()
            .AddSingleton<StandingRequestFactory>()
            .AddSingleton<StandingRequestService>()
            .AddSingleton<StandingQuestionRunner>()
            .AddSingleton<ReminderPublisher>()
            .AddSingleton<DeliveryDescriber>()
            .AddSingleton<IIntentSource, StandingRequestIntentSource>()
            .AddWorker<StandingRequestChecker>()
            .AddWorker<StandingReportWorker>();
        return builder;
    }
}
