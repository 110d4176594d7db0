package dev.drydock.sim.service.queue.rabbitmq;

/** The oracles against the model. */
class SimulatedRabbitMqTest extends RabbitMqOracles {
    @Override
    ScriptedQueue queue(RabbitMqSpec spec) {
        return new ModelQueue(spec);
    }
}
